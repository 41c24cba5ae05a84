import type { Source } from '../../read/Internals.ts';
import type { ObservedCall, RefusedCall } from '../../read/ObservedCall.ts';
import { ifRead, ObjectIndex } from './ObjectIndex.ts';

/** A value outside of the objects that rules have read. */
interface Watched {
  readonly read: () => unknown;
  value: unknown;
}

function summaryOf(calls: readonly ObservedCall[] = []): string {
  return calls.map((c) => `${c.podUid} ${c.host} ${c.port} ${c.end} ${c.first} ${c.latest}`).join();
}

/** All that rules read: objects, observed calls, and values of the machines. Each has a tag. */
export class Sources {
  readonly source: Source;
  readonly index = new ObjectIndex();
  /** By the uid of the calling workload. */
  calls = new Map<string, ObservedCall[]>();
  refused: readonly RefusedCall[] = [];
  /** The number of objects that were indexed or read. */
  visits = 0;
  readonly #watched = new Map<string, Watched>();
  readonly #catchUp: () => void;
  #changed = new Set<string>();
  #callChanges = -1;

  constructor(source: Source) {
    this.source = source;
    this.#catchUp = source.follow((change) => {
      const [old, object] = [
        ifRead(change.resource, change.old),
        ifRead(change.resource, change.object),
      ];
      if (!old && !object) return;
      this.visits++;
      for (const tag of this.index.replace(old, object)) this.#changed.add(tag);
    });
  }

  /** Makes `update` report a tag whenever the result of a function has changed. */
  watch(tag: string, read: () => unknown): void {
    if (!this.#watched.has(tag)) this.#watched.set(tag, { read, value: read() });
  }

  /**
   * Catches up with the source, also after a seek. Returns the keys and tags that changed. Only
   * the tags in `inUse` stay watched.
   */
  update(inUse: Pick<ReadonlySet<string>, 'has'> = new Set()): ReadonlySet<string> {
    this.#catchUp();
    const changed = this.#changed;
    this.#changed = new Set();
    for (const [tag, watched] of this.#watched) {
      if (!inUse.has(tag)) {
        this.#watched.delete(tag);
        continue;
      }
      const value = watched.read();
      if (value !== watched.value) changed.add(tag);
      watched.value = value;
    }
    for (const uid of this.#updateCalls()) changed.add(`calls ${uid}`);
    for (const call of this.#updateRefused()) changed.add(`calls ${call.workloadUid}`);
    return changed;
  }

  /** Returns the refused calls that are new or gone. */
  #updateRefused(): readonly RefusedCall[] {
    const old = this.refused;
    this.refused = this.source.internals?.calls.refused ?? old;
    if (this.refused === old) return [];
    const [before, after] = [new Set(old), new Set(this.refused)];
    return [...old, ...this.refused].filter((call) => before.has(call) !== after.has(call));
  }

  #updateCalls(): readonly string[] {
    const log = this.source.internals?.calls;
    if (!log || log.changes === this.#callChanges) return [];
    this.#callChanges = log.changes;
    const old = this.calls;
    this.calls = new Map();
    for (const call of log.all()) {
      if (!this.calls.has(call.workloadUid)) this.calls.set(call.workloadUid, []);
      this.calls.get(call.workloadUid)!.push(call);
    }
    const uids = [...new Set([...old.keys(), ...this.calls.keys()])];
    return uids.filter((uid) => summaryOf(old.get(uid)) !== summaryOf(this.calls.get(uid)));
  }
}
