import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import { MINUTE } from '../../../engine/sim/time.ts';
import type { Run } from '../../run/Run.ts';
import { ActionRecord } from './ActionRecord.ts';
import type { Action } from './actions.ts';
import { Snapshot } from './Snapshot.ts';

/** A cluster with its commands. A fork has no past to copy. */
export type Recorded = Pick<Run, 'cluster' | 'commands'> & Partial<Pick<Run, 'copy'>>;

/** A record, and the moment up to which it was read. */
interface Kept {
  readonly record: ActionRecord;
  readonly step: number;
  readonly commands: number;
  readonly lastCommand: RecordedCommand | undefined;
}

const RECORDS_MAX = 128;
/** How long a replay follows an action, and the most steps that it takes, which is about a second. */
const REPLAYED_US = 2 * MINUTE;
const STEPS_MAX = 200_000;

const known = new WeakMap<Recorded, Map<RecordedCommand, Kept>>();

/** Returns whether a run has passed through the moment of a record. After Undo or a seek it may not have. */
function isPast(kept: Kept, run: Recorded, commands: readonly RecordedCommand[]): boolean {
  const next = commands[kept.commands]?.step ?? run.cluster.sim.steps;
  return commands[kept.commands - 1] === kept.lastCommand && next >= kept.step;
}

/** Reads the beginning of an action from a copy, as after a reload, which loses the trace. */
function replay(run: Recorded, action: Action, record: ActionRecord): void {
  const copy = run.copy?.(action[0]!.at);
  if (!copy) return;
  const { now, steps } = run.cluster.sim;
  const until = Math.min(now, action.at(-1)!.at + REPLAYED_US);
  for (let n = 0; n < STEPS_MAX && copy.cluster.sim.steps < steps && copy.step(until); n++);
  record.follow(new Snapshot(copy.cluster), action);
  record.forgetRows();
}

/** Returns the record of an action, read up to now. With `mayReplay`, the first call repeats what was lost. */
export function recordOf(
  run: Recorded,
  present: Snapshot,
  action: Action,
  mayReplay: boolean,
): ActionRecord {
  const records = known.get(run) ?? new Map<RecordedCommand, Kept>();
  known.set(run, records);
  const { commands } = run;
  const first = action[0]!;
  const kept = records.get(first);
  const record = kept && isPast(kept, run, commands) ? kept.record : new ActionRecord();
  if (record !== kept?.record && mayReplay && !ActionRecord.isKept(run.cluster, action))
    replay(run, action, record);
  record.follow(present, action);
  records.delete(first);
  const step = run.cluster.sim.steps;
  records.set(first, { record, step, commands: commands.length, lastCommand: commands.at(-1) });
  if (records.size > RECORDS_MAX) records.delete(records.keys().next().value!);
  return record;
}
