import type { Deployment } from '../../../api/apps/deployment/fields.ts';
import type { Secret } from '../../../api/core/secret/fields.ts';
import type { Service } from '../../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../../api/discovery/endpointslice/fields.ts';
import type {
  Gateway,
  GatewayClass,
  HTTPRoute,
  ReferenceGrant,
} from '../../../api/gateway/fields.ts';
import { GATEWAY_GROUP, GATEWAY_NAME_LABEL } from '../../../api/gateway/fields.ts';
import { sameLabels } from '../../../api/helpers/labelSelector.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../../api/meta/semanticEqual.ts';
import type { ApiClient } from '../../../client/ApiClient.ts';
import type { InformerOptions } from '../../../client/Informer.ts';
import { Informer, keyOfObject } from '../../../client/Informer.ts';
import type { Actor } from '../../../sim/Actor.ts';
import { gatewayRefs } from '../rules/attachments.ts';
import type { GatewayObjects } from '../rules/GatewayObjects.ts';
import { targetKey } from '../rules/references.ts';
import { proxyName, WANTED } from './proxyObjects.ts';

export const GATEWAY_API = `/apis/${GATEWAY_GROUP}/v1`;

/** The kinds that the controller reconciles. For a Service it publishes the endpoints. */
export type Reconciled = 'GatewayClass' | 'Gateway' | 'HTTPRoute' | 'Service';

type Enqueue = (kind: Reconciled, key: string) => void;

const namespaceOf = (key: string): string => key.slice(0, key.indexOf('/'));

function backendKeys(route: HTTPRoute): readonly string[] {
  return (route.spec.rules ?? [])
    .flatMap((r) => r.backendRefs ?? [])
    .map((b) => targetKey(route, b));
}

function secretKeys(gateway: Gateway): readonly string[] {
  const refs = gateway.spec.listeners.flatMap((l) => l.tls?.certificateRefs ?? []);
  return refs.map((ref) => targetKey(gateway, ref));
}

/** Returns the owners of an object that this controller has created. */
function ownerUids({ metadata }: KubeObject): readonly string[] {
  if (metadata?.annotations?.[WANTED] === undefined) return [];
  return (metadata.ownerReferences ?? []).map((owner) => owner.uid ?? '');
}

function serviceOf({ metadata }: EndpointSlice): string {
  return `${metadata?.namespace}/${metadata?.labels?.['kubernetes.io/service-name'] ?? ''}`;
}

/** Calls `f` for each change. `differs` is false for an update that `isSame` accepts. */
function watch<T extends KubeObject>(
  informer: Informer<T>,
  f: (o: T, differs: boolean) => void,
  isSame = (a: T, b: T) =>
    a.metadata?.uid === b.metadata?.uid && a.metadata?.generation === b.metadata?.generation,
): void {
  informer.onEvent({
    add: (o) => f(o, true),
    update: (old, o) => f(o, !isSame(old, o)),
    delete: (o) => f(o, true),
  });
}

/** The controller's informers, and which objects depend on which. */
export class GatewayCaches implements GatewayObjects {
  readonly classes: Informer<GatewayClass>;
  readonly gateways: Informer<Gateway>;
  readonly routes: Informer<HTTPRoute>;
  readonly deployments: Informer<Deployment>;
  readonly services: Informer<Service>;
  readonly #grants: Informer<ReferenceGrant>;
  readonly #namespaces: Informer<KubeObject>;
  readonly #secrets: Informer<Secret>;
  readonly #slices: Informer<EndpointSlice>;
  readonly #all: Pick<Informer<KubeObject>, 'synced' | 'onSynced'>[] = [];

  constructor(actor: Actor, api: ApiClient) {
    const informer = <T extends KubeObject>(path: string, more?: Partial<InformerOptions<T>>) => {
      const made = new Informer<T>(actor, path.split('/').at(-1)!, api, { path, ...more });
      this.#all.push(made);
      return made;
    };
    this.classes = informer(`${GATEWAY_API}/gatewayclasses`);
    this.gateways = informer<Gateway>(`${GATEWAY_API}/gateways`, {
      indexers: {
        class: (g) => [g.spec.gatewayClassName],
        secret: secretKeys,
        granter: (g) => secretKeys(g).map(namespaceOf),
        proxy: (g) => [`${g.metadata?.namespace}/${proxyName(g)}`],
      },
    });
    this.routes = informer<HTTPRoute>(`${GATEWAY_API}/httproutes`, {
      indexers: {
        gateway: (r) => gatewayRefs(r).map((ref) => targetKey(r, ref)),
        service: backendKeys,
        granter: (r) => backendKeys(r).map(namespaceOf),
      },
    });
    // Definitions before 1.5 serve only this version.
    this.#grants = informer(`${GATEWAY_API}beta1/referencegrants`);
    this.#namespaces = informer('/api/v1/namespaces');
    this.#secrets = informer('/api/v1/secrets');
    this.services = informer<Service>('/api/v1/services', { indexers: { owner: ownerUids } });
    this.#slices = informer<EndpointSlice>('/apis/discovery.k8s.io/v1/endpointslices', {
      indexers: { service: (s) => [serviceOf(s)] },
    });
    this.deployments = informer<Deployment>('/apis/apps/v1/deployments', {
      indexers: { owner: ownerUids },
      query: { labelSelector: GATEWAY_NAME_LABEL },
    });
  }

  gatewayClass(name: string): GatewayClass | undefined {
    return this.classes.get(name);
  }

  gateway(key: string): Gateway | undefined {
    return this.gateways.get(key);
  }

  namespace(name: string): KubeObject | undefined {
    return this.#namespaces.get(name);
  }

  service(key: string): Service | undefined {
    return this.services.get(key);
  }

  secret(key: string): Secret | undefined {
    return this.#secrets.get(key);
  }

  grants(namespace: string): readonly ReferenceGrant[] {
    const all: ReferenceGrant[] = [];
    this.#grants.eachIn(namespace, (grant) => void all.push(grant));
    return all;
  }

  slices(service: string): readonly EndpointSlice[] {
    return this.#slices.byIndex('service', service);
  }

  /** Returns the Services and Deployments that this controller has created for a Gateway. */
  createdFor({ metadata }: Gateway): readonly KubeObject[] {
    const uid = metadata?.uid ?? '';
    return [...this.services.byIndex('owner', uid), ...this.deployments.byIndex('owner', uid)];
  }

  /** Registers a callback for when all informers have synced. */
  onSynced(f: () => void): void {
    for (const informer of this.#all)
      informer.onSynced(() => void (this.#all.every((i) => i.synced) && f()));
  }

  /** Registers a callback that gets each object whose state a change can affect. */
  onChange(enqueue: Enqueue): void {
    const route = (r: HTTPRoute): void => enqueue('HTTPRoute', keyOfObject(r));
    const routes = (index: string, value: string) =>
      this.routes.byIndex(index, value).forEach(route);
    const gateway = (g: Gateway, withRoutes: boolean): void => {
      enqueue('Gateway', keyOfObject(g));
      if (withRoutes) routes('gateway', keyOfObject(g));
    };
    const gateways = (index: string, value: string, withRoutes = false): void => {
      for (const g of this.gateways.byIndex(index, value)) gateway(g, withRoutes);
    };
    watch(this.routes, route);
    watch(this.gateways, gateway);
    watch(this.classes, (c, differs) => {
      enqueue('GatewayClass', keyOfObject(c));
      if (differs) gateways('class', keyOfObject(c), true);
    });
    watch(this.#grants, ({ metadata }) => {
      gateways('granter', metadata!.namespace!);
      routes('granter', metadata!.namespace!);
    });
    watch(
      this.#namespaces,
      (n, differs) => void (differs && this.routes.eachIn(keyOfObject(n), route)),
      sameLabels,
    );
    watch(this.#secrets, (s) => gateways('secret', keyOfObject(s)));
    watch(this.deployments, (d) => gateways('proxy', keyOfObject(d)));
    watch(this.#slices, (s) => enqueue('Service', serviceOf(s)));
    watch(
      this.services,
      (s, differs) => {
        gateways('proxy', keyOfObject(s));
        enqueue('Service', keyOfObject(s));
        if (differs) routes('service', keyOfObject(s));
      },
      (a, b) => semanticEqual(a.spec, b.spec),
    );
  }
}
