import { sizeInMemory } from '../../engine/sim/sizeInMemory.ts';
import { parseRfc3339 } from '../../engine/sim/rfc3339.ts';
import type {
  Change,
  Entry,
  Gaps,
  KindName,
  NameFilter,
  ObjectSource,
  PastChange,
  Stored,
} from '../read/ObjectSource.ts';
import { fullNameOf } from '../read/StoredObjects.ts';

/** The changes that are kept, for rollouts and an object's versions. */
const HISTORY_MAX = { changes: 4000, bytes: 64 << 20 } as const;

/** Heartbeats and Events would push the other changes out of the history. */
const WITHOUT_HISTORY = new Set(['leases', 'events']);

/** The objects of one resource. */
interface Table {
  readonly entries: Map<string, Entry>;
  /** Their names, sorted. */
  readonly names: string[];
}

/** What a source takes from the client that fills it. */
export interface Surroundings {
  readonly kinds: readonly KindName[];
  readonly gaps?: Gaps | undefined;
  now(): number;
}

/** Returns the index of the first name that is not before a text. */
function firstFrom(names: readonly string[], text: string): number {
  let [low, high] = [0, names.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (names[middle]! < text) low = middle + 1;
    else high = middle;
  }
  return low;
}

const versionOf = ({ metadata: m }: Stored): string =>
  `${m?.uid} ${m?.resourceVersion} ${m?.creationTimestamp}`;

/** The objects that a client has listed and watched. Its size follows that of the cluster, not its age. */
export class WatchedSource implements ObjectSource {
  readonly isLarge = false;
  readonly gaps: Gaps | undefined;
  readonly #around: Surroundings;
  readonly #tables = new Map<string, Table>();
  /** For each follower, its unreported changes by resource and name. */
  readonly #followers = new Map<() => void, Map<string, Change>>();
  readonly #history: PastChange[] = [];
  #historyBytes = 0;

  constructor(around: Surroundings) {
    this.#around = around;
    this.gaps = around.gaps;
  }

  get now(): number {
    return this.#around.now();
  }

  /** Takes the result of a list. The first one of a resource is no change in the history. */
  replace(resource: string, objects: readonly Stored[]): void {
    const isFirst = !this.#tables.has(resource);
    const { entries, names } = this.#tableOf(resource);
    const listed = new Map(objects.map((o) => [fullNameOf(o), o]));
    for (const name of names.filter((n) => !listed.has(n))) this.#set(resource, name, undefined);
    for (const [name, object] of listed) {
      const old = entries.get(name)?.object;
      if (!old || versionOf(old) !== versionOf(object))
        this.#set(resource, name, object, { isQuiet: isFirst });
    }
  }

  /** Takes an event of a watch. */
  take(resource: string, object: Stored, isDeleted: boolean): void {
    const revision = Number(object.metadata?.resourceVersion) || 0;
    this.#set(resource, fullNameOf(object), isDeleted ? undefined : object, { given: revision });
  }

  kinds(): readonly KindName[] {
    return this.#around.kinds;
  }

  entry(resource: string, name: string): Entry | undefined {
    return this.#tables.get(resource)?.entries.get(name);
  }

  entries(resource: string, prefix: string, limit?: number): readonly Entry[] {
    const names = this.names(resource, prefix).slice(0, limit);
    return names.map((name) => this.entry(resource, name)!);
  }

  names(resource: string, prefix: string, accepts?: NameFilter): readonly string[] {
    const all = this.#tables.get(resource)?.names ?? [];
    const names = all.slice(firstFrom(all, prefix), firstFrom(all, `${prefix}\uffff`));
    return accepts ? names.filter((n) => accepts(n, this.entry(resource, n)!.object)) : names;
  }

  count(resource: string, prefix: string): number {
    const all = this.#tables.get(resource)?.names ?? [];
    return firstFrom(all, `${prefix}\uffff`) - firstFrom(all, prefix);
  }

  follow(report: (change: Change) => void): () => void {
    const catchUp = (): void => {
      const changes = this.#followers.get(catchUp)?.values() ?? this.#all();
      this.#followers.set(catchUp, new Map());
      for (const change of changes) report(change);
    };
    return catchUp;
  }

  /** Stops collecting changes for a function that `follow` has returned. */
  unfollow(catchUp: () => void): void {
    this.#followers.delete(catchUp);
  }

  history(visit: (change: PastChange) => boolean): void {
    for (let i = this.#history.length - 1; i >= 0; i--) if (!visit(this.#history[i]!)) return;
  }

  #all(): readonly Change[] {
    return [...this.#tables.keys()].flatMap((resource) =>
      this.entries(resource, '').map(({ object }) => ({ resource, old: undefined, object })),
    );
  }

  #tableOf(resource: string): Table {
    if (!this.#tables.has(resource)) this.#tables.set(resource, { entries: new Map(), names: [] });
    return this.#tables.get(resource)!;
  }

  #set(
    resource: string,
    name: string,
    object: Stored | undefined,
    { isQuiet = false, given = 0 } = {},
  ) {
    const { entries, names } = this.#tableOf(resource);
    const { object: old, revision: oldRevision = 0 } = entries.get(name) ?? {};
    if (!old && !object) return;
    const revision = given || Number(object?.metadata?.resourceVersion) || oldRevision;
    const created = parseRfc3339(object?.metadata?.creationTimestamp ?? '') ?? 0;
    if (object) entries.set(name, { object, revision, created });
    else entries.delete(name);
    if (!old) names.splice(firstFrom(names, name), 0, name);
    else if (!object) names.splice(firstFrom(names, name), 1);
    const key = `${resource} ${name}`;
    for (const pending of this.#followers.values()) {
      const reported = pending.has(key) ? pending.get(key)!.old : old;
      if (reported ?? object) pending.set(key, { resource, old: reported, object });
      else pending.delete(key);
    }
    if (isQuiet || WITHOUT_HISTORY.has(resource)) return;
    this.#history.push({ resource, old, object, revision, oldRevision, at: this.now });
    this.#historyBytes += sizeInMemory(old);
    const { length } = this.#history;
    if (length <= HISTORY_MAX.changes && this.#historyBytes <= HISTORY_MAX.bytes) return;
    for (const change of this.#history.splice(0, Math.ceil(length / 4)))
      this.#historyBytes -= sizeInMemory(change.old);
  }
}
