import { WATCHED } from '../../clients/cli/view/resources.ts';
import type { ObjectSource, PastChange, Stored } from '../../worker/read/ObjectSource.ts';
import { WatchedSource } from '../../worker/real/WatchedSource.ts';

/** The last copy of each stored object. A test makes dozens of sources from one cluster. */
const COPIES = new WeakMap<Stored, Stored>();

function overWire(o: Stored, revision: number): Stored {
  const resourceVersion = String(revision);
  if (COPIES.get(o)?.metadata?.resourceVersion !== resourceVersion) {
    const sent = { ...o, metadata: { ...o.metadata, resourceVersion } };
    COPIES.set(o, JSON.parse(JSON.stringify(sent)) as Stored);
  }
  return COPIES.get(o)!;
}

/** The source of `kubarium view`, filled from another source without a network. It may not read the kinds of `hidden`. */
export class MemorySource extends WatchedSource {
  readonly #server: ObjectSource;
  readonly #resources: ReadonlySet<string>;
  #revision = 0;

  constructor(server: ObjectSource, hidden: readonly string[] = []) {
    const readable = WATCHED.filter(({ kind }) => !hidden.includes(kind));
    const gaps = { version: '', hides: (kind: string) => !readable.some((r) => r.kind === kind) };
    super({ kinds: WATCHED, gaps, now: () => server.now });
    this.#server = server;
    this.#resources = new Set(readable.map(({ resource }) => resource));
    for (const resource of this.#resources) {
      const entries = server.entries(resource, '');
      this.replace(
        resource,
        entries.map(({ object, revision }) => overWire(object, revision)),
      );
    }
    server.history(({ revision }) => {
      this.#revision = revision;
      return false;
    });
  }

  /** Takes the events of a watch since the last call. */
  watch(): void {
    const events: PastChange[] = [];
    this.#server.history((c) => c.revision > this.#revision && events.unshift(c) > 0);
    for (const { resource, revision, old, object } of events) {
      if (this.#resources.has(resource))
        this.take(resource, overWire((object ?? old)!, revision), !object);
      this.#revision = revision;
    }
  }
}
