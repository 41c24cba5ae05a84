import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { EtcdWatchReply } from '../etcd/EtcdApi.ts';
import { sharing } from '../sim/sharing.ts';
import type { WatchEvent } from '../api/Request.ts';
import { storedObject, readForm, resourceOfKey } from './storage.ts';

/** A change received from etcd's watch. */
export type Change = EtcdWatchReply['events'][number];

/** The parts of a change's key, its objects and its watch event; each is computed once. */
export class ParsedChange {
  readonly change: Change;
  /** The first segment of the key below the registry. */
  readonly resource: string;
  #name: string | undefined;
  #now: KubeObject | undefined;
  #before: KubeObject | undefined;
  #event: WatchEvent | undefined;

  constructor(change: Change) {
    this.change = change;
    this.resource = resourceOfKey(change.kv.key);
  }

  /** The last segment of the key. */
  get name(): string {
    const { key } = this.change.kv;
    return (this.#name ??= key.slice(key.lastIndexOf('/') + 1));
  }

  /** Is undefined after a deletion. */
  get now(): KubeObject | undefined {
    return this.change.type === 'PUT' ? (this.#now ??= storedObject(this.change.kv)) : undefined;
  }

  /** Is undefined for a creation. */
  get before(): KubeObject | undefined {
    return this.change.prev && (this.#before ??= storedObject(this.change.prev));
  }

  /** Returns the event of a type. DELETED has the last state with this change's resourceVersion. */
  event(type: 'ADDED' | 'MODIFIED' | 'DELETED'): WatchEvent {
    if (this.#event?.type === type && sharing.on) return this.#event;
    const { prev, kv } = this.change;
    const object =
      type === 'DELETED' ? readForm(prev!.value as KubeObject, kv.modRevision) : this.now;
    return (this.#event = { type, object });
  }
}

/** By revision. The API servers receive a change within a millisecond of each other. */
const recent: (ParsedChange | undefined)[] = Array.from({ length: 64 });

/** Parses a change, once for all API servers. */
export function parseChange(change: Change): ParsedChange {
  const slot = change.kv.modRevision % recent.length;
  const known = recent[slot];
  if (known?.change === change && sharing.on) return known;
  return (recent[slot] = new ParsedChange(change));
}
