import type {
  Change,
  Entry,
  KindName,
  NameFilter,
  ObjectSource,
  PastChange,
  Stored,
} from '../worker/read/ObjectSource.ts';
import { fullNameOf } from '../worker/read/StoredObjects.ts';

const overWire = (o: Stored): Stored => JSON.parse(JSON.stringify(o)) as Stored;

/** A source in plain maps, as a client keeps it that lists another source once and then watches it. */
export class MemorySource implements ObjectSource {
  now = 0;
  readonly isLarge = false;
  readonly #server: ObjectSource;
  readonly #resources = new Map<string, Map<string, Entry>>();
  readonly #history: PastChange[] = [];
  #revision = 0;

  constructor(server: ObjectSource) {
    this.#server = server;
    this.now = server.now;
    for (const { resource } of server.kinds()) {
      for (const entry of server.entries(resource, ''))
        this.#of(resource).set(fullNameOf(entry.object), {
          ...entry,
          object: overWire(entry.object),
        });
    }
    server.history(({ revision }) => {
      this.#revision = revision;
      return false;
    });
  }

  /** Takes the events of a watch since the last call, and the server's time. */
  watch(): void {
    const events: PastChange[] = [];
    this.#server.history((c) => c.revision > this.#revision && events.unshift(c) > 0);
    for (const { resource, revision, ...event } of events) {
      const name = fullNameOf((event.object ?? event.old)!);
      const object = event.object && overWire(event.object);
      const entries = this.#of(resource);
      const {
        object: old,
        revision: oldRevision = 0,
        created = revision,
      } = entries.get(name) ?? {};
      if (object) entries.set(name, { object, revision, created });
      else entries.delete(name);
      this.#history.push({ resource, old, object, revision, oldRevision });
      this.#revision = revision;
    }
    this.now = this.#server.now;
  }

  kinds(): readonly KindName[] {
    return this.#server.kinds();
  }

  entry(resource: string, name: string): Entry | undefined {
    return this.#of(resource).get(name);
  }

  entries(resource: string, prefix: string, limit?: number): readonly Entry[] {
    const names = this.names(resource, prefix).slice(0, limit);
    return names.map((name) => this.entry(resource, name)!);
  }

  names(resource: string, prefix: string, accepts?: NameFilter): readonly string[] {
    return [...this.#of(resource)]
      .filter(([name, { object }]) => name.startsWith(prefix) && (accepts?.(name, object) ?? true))
      .map(([name]) => name)
      .sort();
  }

  count(resource: string, prefix: string): number {
    return this.names(resource, prefix).length;
  }

  follow(report: (change: Change) => void): () => void {
    let reported: number | undefined;
    return () => {
      const changes = reported === undefined ? this.#all() : this.#history.slice(reported);
      reported = this.#history.length;
      for (const change of changes) report(change);
    };
  }

  history(visit: (change: PastChange) => boolean): void {
    for (const change of this.#history.toReversed()) if (!visit(change)) return;
  }

  #all(): readonly Change[] {
    return [...this.#resources].flatMap(([resource, entries]) =>
      [...entries.values()].map(({ object }) => ({ resource, old: undefined, object })),
    );
  }

  #of(resource: string): Map<string, Entry> {
    if (!this.#resources.has(resource)) this.#resources.set(resource, new Map());
    return this.#resources.get(resource)!;
  }
}
