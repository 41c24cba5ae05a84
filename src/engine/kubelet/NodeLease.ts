import type { Lease } from '../api/coordination/lease/fields.ts';
import type { Node } from '../api/core/node/fields.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { Informer } from '../client/Informer.ts';
import { renewedLease } from '../api/coordination/lease/renewedLease.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { rfc3339Micro } from '../sim/rfc3339.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';

const RENEW_US = 10 * SECOND;
const LEASE_SECONDS = 40;

/** Back-off after a failed renewal: doubles from 200 ms to 7 s. */
const RETRY_US = 200 * MS;
const RETRY_US_MAX = 7 * SECOND;

const PATH = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'nodeLease', NodeLease> {}
}

/**
 * Renews the node's Lease every 10 s with 4 % jitter: the heartbeat that controllers monitor.
 * Models: component-helpers apimachinery/lease/controller.go
 */
export class NodeLease implements Part {
  readonly state = { lease: undefined as Lease | undefined, retryUs: RETRY_US };
  readonly handlers = {
    look: () => this.#look(),
    renew: () => this.#renew(),
    renewed: (a: Answer) => this.#renewed(a),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #node: Informer<Node>;
  readonly #path: string;
  readonly #onError: (path: string, response: Answer['response']) => void;

  /** `onError` is called for the first of a series of failed renewals. */
  constructor(
    actor: Actor,
    api: ApiClient,
    node: Informer<Node>,
    onError: (path: string, response: Answer['response']) => void,
  ) {
    this.#onError = onError;
    this.#actor = actor;
    this.#api = api;
    this.#node = node;
    this.#path = `${PATH}/${actor.machine}`;
    actor.addPart('nodeLease', this);
  }

  onStart(): void {
    this.state.lease = undefined;
    this.state.retryUs = RETRY_US;
    this.#actor.after(0, 'nodeLease.look', undefined);
  }

  /** Reads the Lease, which may already exist. Waits one period when the Node is not cached. */
  #look(): void {
    if (this.#node.get(this.#actor.machine)) {
      this.#api.get(this.#path, 'nodeLease.renewed', undefined);
      return;
    }
    const wait = this.#actor.prng.jitter(RENEW_US, 4);
    this.#actor.after(wait, 'nodeLease.look', undefined);
  }

  #renew(): void {
    const name = this.#actor.machine;
    const { lease } = this.state;
    const own = {
      holderIdentity: name,
      leaseDurationSeconds: LEASE_SECONDS,
      renewTime: rfc3339Micro(this.#actor.now),
    };
    const isOwned = lease?.metadata?.ownerReferences?.length;
    const renewed = isOwned && renewedLease(lease, name, LEASE_SECONDS, own.renewTime);
    if (renewed) this.#api.update(this.#path, renewed, 'nodeLease.renewed', undefined);
    else if (lease) {
      const metadata = { ...lease.metadata, ...this.#owner(lease) };
      const body: Lease = { ...lease, metadata, spec: { ...lease.spec, ...own } };
      this.#api.update(this.#path, body, 'nodeLease.renewed', undefined);
    } else {
      const metadata = { name, namespace: 'kube-node-lease', ...this.#owner(undefined) };
      this.#api.create(PATH, { metadata, spec: own } as Lease, 'nodeLease.renewed', undefined);
    }
  }

  /** Makes the Node the Lease's owner, so that the Lease is deleted with it. */
  #owner(lease: Lease | undefined): object {
    const node = this.#node.get(this.#actor.machine);
    if ((lease?.metadata?.ownerReferences?.length ?? 0) > 0 || !node) return {};
    const { name, uid } = node.metadata!;
    return { ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }] };
  }

  #renewed({ response }: Answer): void {
    const s = this.state;
    const { prng } = this.#actor;
    if (response.code === 200 || response.code === 201) {
      const fresh = s.lease === undefined && response.code === 200;
      s.lease = response.body as Lease;
      s.retryUs = RETRY_US;
      if (fresh) this.#renew();
      else this.#actor.after(prng.jitter(RENEW_US, 4), 'nodeLease.renew', undefined);
      return;
    }
    if (response.code === 409) {
      s.lease = undefined;
      this.#api.get(this.#path, 'nodeLease.renewed', undefined);
      return;
    }
    if (response.code === 404) {
      const first = s.lease === undefined && s.retryUs === RETRY_US;
      s.lease = undefined;
      if (first) {
        s.retryUs = RETRY_US * 2;
        this.#renew();
        return;
      }
    }
    if (s.lease && s.retryUs === RETRY_US) this.#onError(this.#path, response);
    this.#actor.after(s.retryUs, 'nodeLease.renew', undefined);
    s.retryUs = Math.min(s.retryUs * 2, RETRY_US_MAX);
  }
}
