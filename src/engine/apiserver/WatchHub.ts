import { decode } from '../api/fields/decode.ts';
import type { Kind } from '../api/Kind.ts';
import { apiVersionOf } from '../api/Kind.ts';
import { alternativeOf } from '../api/kinds.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { KeyValue } from '../etcd/EtcdApi.ts';
import type { Actor } from '../sim/Actor.ts';
import type { PMap } from '../sim/PMap.ts';
import { MINUTE, SECOND } from '../sim/time.ts';
import type { TraceInfo } from '../sim/Trace.ts';
import { customKindOfKey } from './custom/definitions.ts';
import type { OutputMedia } from './negotiate.ts';
import type { ListOptions } from './options/listOptions.ts';
import { param, parseVersion } from './query.ts';
import { badVersion, inView } from './Reader.ts';
import type { ApiCall, ApiResponse, WatchEvent } from '../api/Request.ts';
import type { RequestContext } from './RequestContext.ts';
import { partialOf } from './respond/partialMetadata.ts';
import { tableOf } from './respond/table.ts';
import { expired, plainError } from './status.ts';
import { storedKind, storedObject, storageSegment, prefixOf, REGISTRY } from './storage.ts';
import { ParsedChange } from './ParsedChange.ts';
import type { WatchCache } from './WatchCache.ts';
import type { Watcher } from './Watcher.ts';
import type { Delivery } from './Watchers.ts';
import { eventFor, Watchers } from './Watchers.ts';
import { withReadDefaults } from './custom/withReadDefaults.ts';

/** Interval of bookmarks, for watchers that requested them. */
const BOOKMARK_US = MINUTE;

const INITIAL_END = 'k8s.io/initial-events-end';

/** The hub's part of the server's state. */
interface WatchHubState {
  readonly watchers: PMap<number, Watcher>;
  watcherSeq: number;
}

/** Dependencies of a hub. */
interface Surroundings {
  readonly actor: Actor;
  readonly cache: WatchCache;
  readonly state: WatchHubState;
  reply(call: ApiCall, r: ApiResponse): void;
}

const lastBookmarks = new WeakMap<Kind, KubeObject>();

/** Returns an object of a kind with nothing but a version; the same one for all watchers. */
function bookmarkOf(kind: Kind, revision: number): KubeObject {
  const resourceVersion = String(revision);
  const last = lastBookmarks.get(kind);
  if (last?.metadata!.resourceVersion === resourceVersion) return last;
  const empty = last ?? (decode(kind.fields, {}).value as KubeObject);
  const metadata = { resourceVersion };
  const bookmark = { ...empty, kind: kind.kind, apiVersion: apiVersionOf(kind), metadata };
  lastBookmarks.set(kind, bookmark);
  return bookmark;
}

/** Converts a custom resource's event to another version. */
function inVersion(event: WatchEvent, apiVersion: string): WatchEvent {
  return { ...event, object: { ...(event.object as KubeObject), apiVersion } };
}

/** The cause of events that no write produced. */
const NO_CAUSE = { cause: 0, root: 0 };

/**
 * Opens watches, sends them changes, and closes them.
 * Models: apiserver pkg/storage/cacher/cacher.go, pkg/endpoints/handlers/watch.go
 */
export class WatchHub {
  readonly #in: Surroundings;
  readonly #watchers: Watchers;

  constructor(surroundings: Surroundings) {
    this.#in = surroundings;
    this.#watchers = new Watchers(surroundings.actor, surroundings.state.watchers);
  }

  rebuild(): void {
    this.#watchers.rebuild();
  }

  /** Drops all watches. */
  clear(): void {
    this.#in.state.watchers.clear();
    this.#watchers.rebuild();
  }

  /** Starts the periodic bookmarks. */
  start(): void {
    this.#in.actor.after(BOOKMARK_US, 'apiserver.bookmark', undefined);
  }

  /** Opens a watch and sends the events that it has missed. */
  open(c: RequestContext, o: ListOptions, media: OutputMedia): ApiResponse | undefined {
    const { actor, state, cache } = this.#in;
    const given = o.resourceVersion;
    const from = given === '' ? 0 : parseVersion(given);
    if (typeof from === 'string') return plainError(badVersion(given, from));
    const one = c.info.watch && c.info.name !== '';
    const named = { key: 'metadata.name', op: 'in', values: [c.info.name] } as const;
    const id = ++state.watcherSeq;
    const watcher: Watcher = {
      client: c.call.client,
      call: c.call.id,
      ...(c.call.pod && { pod: c.call.pod }),
      resource: storageSegment(c.kind),
      prefix: prefixOf(storageSegment(c.kind), c.info.namespace),
      labels: o.labels,
      fields: one ? [...o.fields, named] : o.fields,
      bookmarks: o.bookmarks,
      after: Math.max(from, cache.revision),
      media,
      include: param(c.request, 'includeObject'),
      ...(c.info.alternative ? { version: c.info.apiVersion } : {}),
      told: false,
    };
    this.#in.reply(c.call, { code: 200, body: undefined, watch: true });
    this.#watchers.add(id, watcher);
    const initial = o.sendInitialEvents ?? from === 0;
    if (initial) this.#present(id, c.kind, o.sendInitialEvents === true && o.bookmarks);
    else if (from > 0 && !this.#missed(id, c.kind, from)) return undefined;
    if (o.timeoutSeconds > 0) actor.after(o.timeoutSeconds * SECOND, 'apiserver.expire', id);
    return undefined;
  }

  /** Sends all existing objects as ADDED, then the end-of-initial-events bookmark if `mark`. */
  #present(id: number, kind: Kind, mark: boolean): void {
    const { cache, state } = this.#in;
    const w = state.watchers.get(id)!;
    cache.each(w.prefix, (kv) => {
      const object = storedObject(kv);
      if (inView(w, kind, object)) this.#sendTo(id, kind, { type: 'ADDED', object }, kv);
    });
    if (!mark) return;
    const plain = bookmarkOf(kind, cache.revision);
    const metadata = { ...plain.metadata, annotations: { [INITIAL_END]: 'true' } };
    const object = { ...plain, metadata };
    this.#sendTo(id, kind, { type: 'BOOKMARK', object }, undefined);
  }

  /** Sends the changes since a revision. Ends the watch with an error when that is too old. */
  #missed(id: number, kind: Kind, from: number): boolean {
    const { cache, state } = this.#in;
    const w: Watcher = { ...state.watchers.get(id)!, after: from };
    const known = cache.since(w.prefix, from, (change) => {
      const event = eventFor(new ParsedChange(change), w, kind);
      if (event) this.#sendTo(id, kind, event, change.kv);
    });
    if (known || from >= cache.revision) return true;
    const gone = expired(`too old resource version: ${from} (${cache.oldest(w.prefix)})`);
    this.#sendTo(id, kind, { type: 'ERROR', object: gone.body }, undefined);
    // A bookmark would let the client resume after the changes that it has missed.
    this.#close(id);
    return false;
  }

  /** Sends a change to all matching watchers. */
  onChange(c: ParsedChange): void {
    const { kv } = c.change;
    const kind = this.#kindOf(kv.key, c.resource);
    if (!kind) return;
    const kindFor = ({ version }: Watcher): Kind =>
      (kind.custom && version && customKindOfKey(kv.key, this.#in.cache, version)) || kind;
    for (const delivery of this.#watchers.deliveries(c, kind, kindFor)) {
      this.#send(delivery, kindFor(delivery.watcher), kv);
    }
  }

  #kindOf(key: string, resource: string): Kind | undefined {
    return storedKind(resource) ?? customKindOfKey(key, this.#in.cache);
  }

  #sendTo(id: number, kind: Kind, event: WatchEvent, kv: KeyValue | undefined): void {
    this.#send(
      { id, watcher: this.#in.state.watchers.get(id)!, event, group: undefined },
      kind,
      kv,
    );
  }

  #send(
    { id, watcher: w, event: given, group }: Delivery,
    kind: Kind,
    kv: KeyValue | undefined,
  ): void {
    const { actor } = this.#in;
    const read =
      kind.custom && kv
        ? { ...given, object: withReadDefaults(kind, given.object as KubeObject) }
        : given;
    const event = this.#shown(id, w, kind, read);
    const { cause, root } = kv ?? NO_CAUSE;
    if (kv) actor.sim.because(cause === 0 ? actor.sim.cause : cause, root);
    const trace: TraceInfo = {
      kind: w.resource === 'leases' ? 'lease' : 'watch',
      verb: event.type,
      object: kv ? kv.key.slice(REGISTRY.length) : w.resource,
      num: kv?.modRevision ?? this.#in.cache.revision,
      body: event.object,
      pod: kv && w.pod,
    };
    if (group) {
      const payload = { event, cause, root };
      return actor.sim.broadcast(actor.mailbox, group, { what: 'api.watch', payload }, trace);
    }
    const data = { id: w.call, event, cause, root };
    actor.send(actor.sim.actor(w.client), 'api.watch', data, { trace });
  }

  /** Renders the event in the format of the watcher's `Accept`. */
  #shown(id: number, w: Watcher, kind: Kind, stored: WatchEvent): WatchEvent {
    const { as, version } = w.media;
    if (stored.type === 'ERROR') return stored;
    const event = kind.asRead
      ? { ...stored, object: kind.asRead(stored.object as KubeObject) }
      : stored;
    if (as === undefined) {
      const alternative = w.version && alternativeOf(w.version, w.resource);
      if (!alternative) return kind.custom && w.version ? inVersion(event, w.version) : event;
      return { ...event, object: alternative.fromStored(event.object as KubeObject) };
    }
    const object = event.object as KubeObject;
    if (as !== 'Table') return { type: event.type, object: partialOf(object, version) };
    if (!w.told) this.#in.state.watchers.set(id, { ...w, told: true });
    const options = { version, include: w.include, now: this.#in.actor.now };
    const meta = { resourceVersion: object.metadata?.resourceVersion ?? '' };
    return {
      type: event.type,
      object: tableOf(kind, [object], meta, { options, columns: !w.told }),
    };
  }

  /** Sends the current revision to watchers that allow bookmarks, so that they can resume there. */
  bookmark(): void {
    const { actor, state } = this.#in;
    actor.after(BOOKMARK_US, 'apiserver.bookmark', undefined);
    state.watchers.forEach((w, id) => {
      if (w.bookmarks) this.#mark(id, w);
    });
  }

  /** Sends a bookmark, unless the watcher is ahead of this server. */
  #mark(id: number, w: Watcher): void {
    if (this.#in.cache.revision < w.after) return;
    const kind = this.#kindOf(w.prefix, w.resource);
    if (!kind) return;
    const object = bookmarkOf(kind, this.#in.cache.revision);
    this.#send(
      { id, watcher: w, event: { type: 'BOOKMARK', object }, group: undefined },
      kind,
      undefined,
    );
  }

  /** Closes a watch that the client cancelled. */
  cancel(d: { readonly id: number; readonly client: number }): void {
    this.#in.state.watchers.forEach((w, id) => {
      if (w.call === d.id && w.client === d.client) {
        this.#in.actor.after(0, 'apiserver.expire', id);
      }
    });
  }

  /** Closes the watches that cover a key; their clients resume from their last revision. */
  endAt(key: string): void {
    const { watchers } = this.#in.state;
    for (const id of watchers.keys()) if (key.startsWith(watchers.get(id)!.prefix)) this.#close(id);
  }

  /** Closes a watch at its timeout. */
  expire(id: number): void {
    const w = this.#in.state.watchers.get(id);
    if (!w) return;
    if (w.bookmarks) this.#mark(id, w);
    this.#close(id);
  }

  #close(id: number): void {
    const { actor, state } = this.#in;
    const w = state.watchers.get(id)!;
    this.#watchers.remove(id);
    actor.send(actor.sim.actor(w.client), 'api.closed', { id: w.call, reason: 'timeout' });
  }

  /** Closes all watches. */
  closeAll(reason: string): void {
    const { actor, state } = this.#in;
    state.watchers.forEach((w) => {
      actor.send(actor.sim.actor(w.client), 'api.closed', { id: w.call, reason });
    });
  }
}
