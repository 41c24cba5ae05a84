import type { Endpoints } from '../../api/core/endpoints/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import { keyOfObject } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import { Controller } from '../common/Controller.ts';
import type { Informers } from '../common/Informers.ts';
import { familyOf } from '../../go/ip.ts';

const SERVICE_NAME = 'kubernetes.io/service-name';
const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';
const MANAGER = 'endpointslicemirroring-controller.k8s.io';
const SKIP = 'endpointslice.kubernetes.io/skip-mirror';

/** `--mirroring-max-endpoints-per-subset` */
const ENDPOINTS_MAX = 1000;

/** Returns one slice for each subset and address family. */
function mirrored({ metadata: own, subsets = [] }: Endpoints): readonly EndpointSlice[] {
  const { name = '', uid = '', labels } = own ?? {};
  const metadata = {
    generateName: `${name}-`,
    labels: { ...labels, [MANAGED_BY]: MANAGER, [SERVICE_NAME]: name },
    ownerReferences: [
      {
        apiVersion: 'v1',
        kind: 'Endpoints',
        name,
        uid,
        controller: true,
        blockOwnerDeletion: true,
      },
    ],
  };
  return subsets.flatMap(({ addresses = [], notReadyAddresses = [], ports: given = [] }) => {
    const ports = given.map((p) => ({ name: '', ...p }));
    const all = [...addresses, ...notReadyAddresses]
      .slice(0, ENDPOINTS_MAX)
      .map(({ ip = '', ...rest }, i) => ({
        addresses: [ip],
        conditions: { ready: i < addresses.length },
        ...rest,
      }));
    return (['IPv4', 'IPv6'] as const).flatMap((addressType) => {
      const endpoints = all.filter((e) => familyOf(e.addresses[0]!) === addressType);
      return endpoints.length > 0 ? [{ metadata, addressType, endpoints, ports }] : [];
    });
  });
}

/** Returns the key of the Service for which this controller made a slice. */
function serviceKey({ metadata }: EndpointSlice): string | undefined {
  const { namespace, labels } = metadata ?? {};
  return labels?.[MANAGED_BY] === MANAGER ? `${namespace}/${labels[SERVICE_NAME]}` : undefined;
}

/**
 * Mirrors the Endpoints of a Service without a selector into EndpointSlices.
 * Models: pkg/controller/endpointslicemirroring
 */
export class MirroringController extends Controller {
  readonly #services: Informer<Service>;
  readonly #endpoints: Informer<Endpoints>;
  readonly #slices: Informer<EndpointSlice>;

  constructor(actor: Actor, api: ApiClient, informers: Informers) {
    super(actor, api, {
      name: 'endpointslice-mirroring-controller',
      account: 'endpointslicemirroring-controller',
      workers: 5,
      state: {},
    });
    this.#services = informers.of('v1', 'services');
    this.#endpoints = informers.of('v1', 'endpoints');
    this.#slices = informers.of('discovery.k8s.io/v1', 'endpointslices');
    const on = <T extends KubeObject>(
      informer: Informer<T>,
      keyOf: (o: T) => string | undefined,
    ): void => {
      const changed = (...versions: readonly T[]): void => {
        for (const key of new Set(versions.map(keyOf))) if (key !== undefined) this.enqueue(key);
      };
      informer.onEvent({ add: changed, update: changed, delete: changed });
    };
    on(this.#services, (s) => (s.spec?.selector ? undefined : keyOfObject(s)));
    on(this.#endpoints, (e) => (this.#isMirrored(e) ? keyOfObject(e) : undefined));
    on(this.#slices, serviceKey);
  }

  #isMirrored(e: Endpoints): boolean {
    const service = this.#services.get(keyOfObject(e));
    return (
      service !== undefined && !service.spec?.selector && e.metadata?.labels?.[SKIP] !== 'true'
    );
  }

  protected begin(): void {
    for (const e of this.#endpoints.list()) if (this.#isMirrored(e)) this.enqueue(keyOfObject(e));
    for (const key of this.#slices.list().map(serviceKey)) if (key) this.enqueue(key);
  }

  protected sync(key: string): void {
    const namespace = key.split('/')[0]!;
    const path = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`;
    const spare: EndpointSlice[] = [];
    this.#slices.eachIn(namespace, (s) => void (serviceKey(s) === key && spare.push(s)));
    const take = (fits: (s: EndpointSlice) => boolean): EndpointSlice | undefined => {
      const i = spare.findIndex(fits);
      return i < 0 ? undefined : spare.splice(i, 1)[0];
    };
    const content = (s: EndpointSlice) => [s.endpoints, s.ports ?? [], s.metadata?.labels];
    const endpoints = this.#endpoints.get(key);
    const wanted = endpoints && this.#isMirrored(endpoints) ? mirrored(endpoints) : [];
    for (const slice of wanted.filter((w) => !take((s) => semanticEqual(content(s), content(w))))) {
      const old = take((s) => s.addressType === slice.addressType)?.metadata;
      if (old)
        this.update(key, `${path}/${old.name}`, {
          ...slice,
          metadata: { ...old, ...slice.metadata },
        });
      else this.create(key, path, slice);
    }
    for (const slice of spare) this.remove(key, `${path}/${slice.metadata?.name}`);
  }
}
