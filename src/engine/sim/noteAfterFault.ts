import type { Actor } from './Actor.ts';
import type { TraceInfo, TraceRow } from './Trace.ts';

/** Verbs of the rows with which a fault of a machine, process or Link begins or ends, or etcd's voters change. */
const FAULTS = new Set([
  'Stopped',
  'Started',
  'Restarted',
  'Partitioned',
  'LinkChanged',
  'Healed',
  'VoterAdded',
  'MemberRemoved',
]);
/** A change of leader later than this is not attributed to a fault, µs. */
const REACH_US = 90e6;

function recentFault({ sim, now }: Actor): TraceRow | undefined {
  for (let n = sim.trace.marks().caused - 1; ; n--) {
    const row = sim.trace.row(n, false);
    if (!row || now - row.at > REACH_US) return undefined;
    if (row.kind === 'work' && FAULTS.has(row.verb)) return row;
  }
}

/**
 * Traces a step of an election in the chain of the most recent fault. Elections start from timers,
 * which have no root of their own. Changes no state.
 */
export function noteAfterFault(actor: Actor, info: Omit<TraceInfo, 'kind'>): void {
  const { sim, id, now } = actor;
  const root = recentFault(actor)?.root ?? sim.root;
  const step = { seq: sim.current.seq, cause: root, root, from: id, to: id };
  sim.trace.add(step, now, now, { kind: 'work', ...info });
}
