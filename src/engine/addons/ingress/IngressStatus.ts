import type { Service } from '../../api/core/service/fields.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import type { Actor, Handlers, Part } from '../../sim/Actor.ts';
import { SECOND } from '../../sim/time.ts';

/** Interval of status updates. */
const UPDATE_US = 60 * SECOND;

/** `--publish-service`: where the controller is reached. */
const PUBLISHED = 'ingress-nginx/ingress-nginx-controller';

type Address = { readonly ip?: string; readonly hostname?: string };

/** Addresses of the controller's Service: its load balancer's, else its own. */
function addressesOf(s: Service | undefined): readonly Address[] {
  const { type, clusterIP = '', externalIPs = [] } = s?.spec ?? {};
  if (type !== 'LoadBalancer') return clusterIP === '' ? [] : [{ ip: clusterIP }];
  const given = s?.status?.loadBalancer?.ingress ?? [];
  return [...given.map(({ ip }) => ({ ip })), ...externalIPs.map((ip) => ({ ip }))];
}

/**
 * Writes the controller's address into each Ingress's status, once a minute: `kubectl get ingress`
 * shows no address before. Every replica does it, there is no election.
 * Models: ingress-nginx internal/ingress/status
 */
export class IngressStatus implements Part {
  readonly state = {};
  readonly handlers: Handlers = {
    look: () => this.#look(),
    written: () => undefined,
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #services: Informer<Service>;
  readonly #own: () => readonly Ingress[];

  /** `own` returns the Ingresses that this controller serves. */
  constructor(
    actor: Actor,
    api: ApiClient,
    services: Informer<Service>,
    own: () => readonly Ingress[],
  ) {
    this.#actor = actor;
    this.#api = api;
    this.#services = services;
    this.#own = own;
    actor.addPart('status', this);
  }

  onStart(): void {
    this.#actor.after(UPDATE_US, 'status.look', undefined);
  }

  #look(): void {
    this.#actor.after(UPDATE_US, 'status.look', undefined);
    const ingress = addressesOf(this.#services.get(PUBLISHED));
    const now = JSON.stringify(ingress);
    for (const { metadata, status } of this.#own()) {
      const old = (status?.loadBalancer?.ingress ?? []).map(({ ip }) => ({ ip }));
      if (JSON.stringify(old) === now) continue;
      const of = `/apis/networking.k8s.io/v1/namespaces/${metadata?.namespace}/ingresses`;
      const body = { status: { loadBalancer: { ingress } } };
      this.#api.patch(`${of}/${metadata?.name}/status`, body, 'status.written');
    }
  }
}
