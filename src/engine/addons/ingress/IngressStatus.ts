import type { Service } from '../../api/core/service/fields.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import type { Answer, ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { flagIn } from '../../startup/OwnContainer.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { isNumericHost } from '../../go/ip.ts';
import { accountOf } from './identity.ts';

/** Interval of status updates. */
const UPDATE_US = 60 * SECOND;

type Address = { readonly ip?: string; readonly hostname?: string };

/** Addresses of the controller's Service: its load balancer's, else its own. */
function addressesOf(s: Service | undefined): readonly Address[] {
  const { type, clusterIP = '', externalIPs = [] } = s?.spec ?? {};
  if (type === 'NodePort' && externalIPs.length > 0) return externalIPs.map((ip) => ({ ip }));
  if (type !== 'LoadBalancer') return clusterIP === '' ? [] : [{ ip: clusterIP }];
  const given = s?.status?.loadBalancer?.ingress ?? [];
  return [...given.map(({ ip }) => ({ ip })), ...externalIPs.map((ip) => ({ ip }))];
}

/** Returns the addresses of the nodes on which the controller runs. */
function nodeAddresses(pods: readonly Pod[], account: string): readonly Address[] {
  const ips = pods
    .filter(
      ({ spec, status }) => status?.phase === 'Running' && spec?.serviceAccountName === account,
    )
    .map(({ status }) => status!.hostIP!);
  return [...new Set(ips)].sort().map((ip) => ({ ip }));
}

interface StatusOptions {
  readonly api: ApiClient;
  readonly services: Informer<Service>;
  readonly container: OwnContainer;
  /** Returns the Ingresses that this controller serves. */
  readonly own: () => readonly Ingress[];
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'status', IngressStatus> {}
}

/**
 * Writes the controller's address into each Ingress's status, once a minute: `kubectl get ingress`
 * shows no address before. Every replica does it, there is no election.
 * Models: ingress-nginx internal/ingress/status
 */
export class IngressStatus implements Part {
  readonly state = {};
  readonly handlers = {
    look: () => this.#look(),
    listed: ({ response: { code, body } }: Answer) => {
      if (code === 200)
        this.#publish(
          nodeAddresses(
            (body as { items: readonly Pod[] }).items,
            accountOf(this.#o.container).account,
          ),
        );
    },
    written: (_: Answer) => undefined,
  };
  readonly #actor: Actor;
  readonly #o: StatusOptions;

  constructor(actor: Actor, options: StatusOptions) {
    this.#actor = actor;
    this.#o = options;
    actor.addPart('status', this);
  }

  onStart(): void {
    this.#actor.after(UPDATE_US, 'status.look', undefined);
  }

  #look(): void {
    this.#actor.after(UPDATE_US, 'status.look', undefined);
    const { api, services, container } = this.#o;
    const fixed = flagIn(container, 'publish-status-address');
    const service = flagIn(container, 'publish-service');
    if (fixed)
      this.#publish(fixed.split(',').map((a) => (isNumericHost(a) ? { ip: a } : { hostname: a })));
    else if (service) this.#publish(addressesOf(services.get(service)));
    else
      api.get(
        `/api/v1/namespaces/${accountOf(container).namespace}/pods`,
        'status.listed',
        undefined,
      );
  }

  /** The published role allows `update` of the status, and not `patch`. */
  #publish(ingress: readonly Address[]): void {
    const text = (all: readonly Address[] = []): string =>
      all.map((a) => a.ip ?? a.hostname).join();
    for (const old of this.#o.own()) {
      if (text(old.status?.loadBalancer?.ingress) === text(ingress)) continue;
      const { name, namespace } = old.metadata!;
      const path = `/apis/networking.k8s.io/v1/namespaces/${namespace}/ingresses/${name}/status`;
      const body: Ingress = { ...old, status: { loadBalancer: { ingress } } };
      this.#o.api.update(path, body, 'status.written', undefined);
    }
  }
}
