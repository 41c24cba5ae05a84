import type { Actor } from '../sim/Actor.ts';
import type { PMap } from '../sim/PMap.ts';
import type { EtcdRequest, EtcdResponse, EtcdWatchReply } from './EtcdApi.ts';
import type { Change, Store, StoreState } from './mvcc/Store.ts';

/** An open watch of a client. */
export interface WatchRecord {
  readonly client: number;
  readonly key: string;
  readonly end: string;
  /** Index in the history of the next change to process. */
  readonly next: number;
}

interface WatchState extends StoreState {
  readonly watches: PMap<number, WatchRecord>;
  serial: number;
}

/** The watches open at a member. Models: etcd server/storage/mvcc/watchable_store.go */
export class EtcdWatches {
  readonly #actor: Actor;
  readonly #state: WatchState;
  readonly #store: Store;

  constructor(actor: Actor, state: WatchState, store: Store) {
    this.#actor = actor;
    this.#state = state;
    this.#store = store;
  }

  /** Opens a watch from a revision, which must not be compacted. */
  open(client: number, r: Extract<EtcdRequest, { type: 'watch' }>): EtcdResponse {
    const s = this.#state;
    const { revision } = s;
    if (r.from > 0 && r.from <= s.compacted)
      return { type: 'error', reason: 'compacted', revision };
    // A client that asks again has lost the connection of its earlier watch, as in a restart.
    for (const id of s.watches.keys()) {
      const w = s.watches.get(id)!;
      if (w.client === client && w.key === r.key && w.end === r.end) s.watches.delete(id);
    }
    const watch = ++s.serial;
    const next = this.#store.firstChange(r.from > 0 ? r.from : revision + 1);
    s.watches.set(watch, { client, key: r.key, end: r.end, next });
    return { type: 'watch', revision, watch };
  }

  /** Sends each watch the changes since its last notification. */
  notify(): void {
    const s = this.#state;
    const { end } = s.history;
    for (const id of s.watches.keys()) {
      const w = s.watches.get(id)!;
      if (w.next >= end) continue;
      const events: Change[] = [];
      for (let i = w.next; i < end; i++) {
        const c = s.history.at(i)!;
        if (c.kv.key >= w.key && c.kv.key < w.end) events.push(c);
      }
      s.watches.set(id, { client: w.client, key: w.key, end: w.end, next: end });
      if (events.length > 0) this.#send(id, w.client, events);
    }
  }

  /**
   * Sends the changes after a revision, when a snapshot has replaced the store. Closes the watches
   * if these changes are compacted.
   */
  resume(revision: number): void {
    const s = this.#state;
    if (revision < s.compacted) return this.close('compacted');
    const next = this.#store.firstChange(revision + 1);
    for (const id of s.watches.keys()) s.watches.set(id, { ...s.watches.get(id)!, next });
    this.notify();
  }

  /** Closes all watches, and notifies each client once. */
  close(reason: 'stopped' | 'compacted'): void {
    const { watches } = this.#state;
    for (const client of new Set(watches.values().map((w) => w.client)))
      this.#actor.send(this.#actor.sim.actor(client), 'etcdClient.closed', { reason });
    watches.clear();
  }

  #send(watch: number, client: number, events: readonly Change[]): void {
    const { sim } = this.#actor;
    const last = events.at(-1)!;
    sim.because(last.kv.cause, last.kv.root);
    const { revision, sizeLimit } = this.#state;
    const reply: EtcdWatchReply = { watch, revision, dropped: sizeLimit.dropped.revision, events };
    const { type: verb, revision: num } = last;
    const trace = { kind: 'watch', verb, object: last.kv.key, num } as const;
    this.#actor.send(sim.actor(client), 'etcdClient.event', reply, { trace });
  }
}
