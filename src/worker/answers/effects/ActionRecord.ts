import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Trace, TraceRow } from '../../../engine/sim/Trace.ts';
import type { Ruling } from '../../../protocol/effects.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { journeyOf } from '../journey/journeyOf.ts';
import type { Action } from './actions.ts';
import { isWrite, rootOf, targetKey } from './actions.ts';
import { ChangeLog } from './ChangeLog.ts';
import { pathRuling } from './pathRuling.ts';
import { refusedRequest } from './refusedRequest.ts';
import type { Snapshot } from './Snapshot.ts';

/** A request has its response, or has reached an Ingress, within this time. */
const ANSWERED_US = 15 * SECOND;

/** Returns the first of the numbers from `low` to `high` for which a condition holds from then on. */
function firstWhere(low: number, high: number, holds: (n: number) => boolean): number {
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Returns the number of the first kept row that is not older than a root. */
function firstRow(trace: Trace, { at }: RecordedCommand): number {
  return firstWhere(0, trace.marks().caused, (n) => (trace.row(n, false)?.until ?? -1) >= at);
}

/** Returns etcd's revision just before the first write that is later than an entry of the queue. */
function revisionBefore(cluster: Cluster, entry: number): number {
  const { history, revision } = newestMember(cluster).state;
  let before = revision;
  // The causes are only nearly in order, and a Lease that expires has none.
  for (let i = history.end - 1, older = 0; i >= history.first && older < 100; i--) {
    const change = history.at(i)!;
    older = change.kv.cause >= entry ? 0 : older + 1;
    if (older === 0) before = change.revision - 1;
  }
  return before;
}

/**
 * Follows one action through etcd's history and the trace. Each call reads only what is new, and what
 * was read stays after the cluster has dropped it.
 */
export class ActionRecord {
  readonly log = new ChangeLog();
  /** The last response to each target, if that was an error. */
  readonly refusals = new Map<string, Ruling>();
  path: Ruling | undefined;
  #revision: number | undefined;
  #row: number | undefined;
  /** The roots of the requests whose response was read. */
  readonly #answered = new Set<number>();
  #readAt = -Infinity;

  /** Returns whether a cluster still has the first writes and the first rows of an action. */
  static isKept(cluster: Cluster, [first]: Action): boolean {
    const { compacted } = newestMember(cluster).state;
    const { trace } = cluster.sim;
    const start = firstRow(trace, first!);
    const hasRows =
      start === 0 || (trace.row(start - 1, false) ?? trace.row(start, false)?.at === first!.at);
    return (
      Boolean(hasRows) && (compacted === 0 || revisionBefore(cluster, rootOf(first!)) > compacted)
    );
  }

  /** Reads what has happened since the last call. The cluster may be a copy that replays the action. */
  follow(present: Snapshot, action: Action): void {
    const commands = new Map(action.map((command) => [rootOf(command), command]));
    const last = action.at(-1)!;
    const isOpen = this.#readAt < last.at + ANSWERED_US;
    this.#readWrites(present, commands, action[0]!);
    if (isOpen) this.#readResponses(present, commands, action[0]!);
    if (isOpen && !this.path && !isWrite(last) && present.present.count('ingresses', '') > 0) {
      const journey = journeyOf(present.cluster, rootOf(last));
      this.path = journey && pathRuling(present, journey);
    }
    this.#readAt = present.cluster.sim.now;
  }

  /** Returns whether the response to a request of the action may still arrive. */
  awaits(request: RecordedCommand): boolean {
    return this.#readAt < request.at + ANSWERED_US && !this.#answered.has(rootOf(request));
  }

  /** Prepares for another cluster, whose rows have other numbers. */
  forgetRows(): void {
    this.#row = undefined;
  }

  #readWrites(
    present: Snapshot,
    commands: ReadonlyMap<number, RecordedCommand>,
    first: RecordedCommand,
  ): void {
    const { store, state } = newestMember(present.cluster);
    this.#revision ??= revisionBefore(present.cluster, rootOf(first));
    for (let i = store.firstChange(this.#revision + 1); i < state.history.end; i++) {
      const change = state.history.at(i)!;
      const command = commands.get(change.kv.root);
      if (command) this.log.take(present, change, command);
    }
    this.log.judgePlacements(present);
    this.#revision = state.revision;
  }

  #readResponses(
    present: Snapshot,
    commands: ReadonlyMap<number, RecordedCommand>,
    first: RecordedCommand,
  ): void {
    const { sim, kubectl } = present.cluster;
    const end = sim.trace.marks().caused;
    let n = this.#row ?? firstRow(sim.trace, first);
    for (; n < end && this.#answered.size < commands.size; n++) {
      const row = sim.trace.row(n, false);
      const command = row?.kind === 'response' && row.to === kubectl.id && commands.get(row.root);
      if (command && !this.#answered.has(row.root)) this.#takeResponse(present, command, row);
    }
    this.#row = n;
  }

  #takeResponse(present: Snapshot, recorded: RecordedCommand, row: TraceRow): void {
    const { command } = recorded;
    const key = targetKey(present.present, recorded);
    this.#answered.add(row.root);
    if (!key || command.do !== 'request') return;
    if (row.num < 400) this.refusals.delete(key);
    else {
      const objects = present.at(revisionBefore(present.cluster, row.id));
      this.refusals.set(key, { ...refusedRequest(objects, command, key, row), code: row.num });
    }
  }
}
