import type { Actor } from '../sim/Actor.ts';
import { SECOND } from '../sim/time.ts';
import type { EtcdRequest, EtcdResponse, Proposal } from './EtcdApi.ts';
import { missingLease } from './missingLease.ts';
import { withWrite } from './mvcc/SizeLimit.ts';
import type { Store, StoreState } from './mvcc/Store.ts';

/** Runs requests on a member's store. Models: etcd server/etcdserver/apply, server/lease */
export class StoreRequests {
  readonly #actor: Actor;
  readonly #state: StoreState;
  readonly #store: Store;

  constructor(actor: Actor, state: StoreState, store: Store) {
    this.#actor = actor;
    this.#state = state;
    this.#store = store;
  }

  /** Applies a committed request. `index` is that of its entry. */
  apply(p: Proposal, index: number): EtcdResponse {
    const r = p.request;
    const s = this.#state;
    switch (r.type) {
      case 'txn': {
        const lost = missingLease(r, s.leases);
        if (lost) return { type: 'error', reason: 'leaseNotFound', revision: s.revision };
        const { succeeded, results } = this.#store.txn(r, p.cause, p.root);
        if (p.bytes) s.sizeLimit = withWrite(s.sizeLimit, p.bytes, { revision: s.revision, index });
        return { type: 'txn', revision: s.revision, succeeded, results };
      }
      case 'leaseGrant': {
        const id = r.lease ?? index;
        if (s.leases.has(id)) return { type: 'error', reason: 'leaseExists', revision: s.revision };
        return this.#setLease(id, r.ttlSeconds);
      }
      case 'leaseKeepAlive': {
        const old = s.leases.get(r.lease);
        if (!old) return { type: 'error', reason: 'leaseNotFound', revision: s.revision };
        return this.#setLease(old.id, old.ttlSeconds);
      }
      case 'leaseRevoke':
        this.#store.revokeLease(r.lease, p.cause, p.root);
        return { type: 'done', revision: s.revision };
      case 'compact':
        if (r.revision <= s.compacted) {
          return { type: 'error', reason: 'compacted', revision: s.revision };
        }
        this.#store.compact(r.revision);
        return { type: 'done', revision: s.revision };
      default:
        return { type: 'done', revision: s.revision };
    }
  }

  #setLease(id: number, ttlSeconds: number): EtcdResponse {
    this.#store.setLease({ id, ttlSeconds, ends: this.#actor.now + ttlSeconds * SECOND });
    return { type: 'lease', revision: this.#state.revision, lease: id, ttlSeconds };
  }

  /** Reads a range from the store as it is. */
  range(r: Extract<EtcdRequest, { type: 'range' }>): EtcdResponse {
    const { revision, compacted } = this.#state;
    const at = r.revision ?? 0;
    if (at > revision) return { type: 'error', reason: 'futureRevision', revision };
    if (at > 0 && at < compacted) return { type: 'error', reason: 'compacted', revision };
    const found = this.#store.range(r.key, r.end, r.limit, at);
    const kvs = r.countOnly === true ? [] : found.kvs;
    return { type: 'range', revision, kvs, count: found.count, more: found.more };
  }

  /** Resets every lease to its full TTL, as a new leader does. */
  extendLeases(): void {
    for (const l of this.#state.leases.values()) {
      this.#store.setLease({ ...l, ends: this.#actor.now + l.ttlSeconds * SECOND });
    }
  }

  /** Returns the proposals that revoke expired leases; each is repeated after 10 s. */
  expireLeases(): readonly Proposal[] {
    const proposals: Proposal[] = [];
    const { now } = this.#actor;
    for (const { id, ttlSeconds, ends } of this.#state.leases.values()) {
      if (ends > now) continue;
      this.#store.setLease({ id, ttlSeconds, ends: now + 10 * SECOND });
      const request: EtcdRequest = { type: 'leaseRevoke', lease: id };
      proposals.push({ member: 0, serial: 0, request, cause: 0, root: 0 });
    }
    return proposals;
  }
}
