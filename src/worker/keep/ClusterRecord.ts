import type { RecordedCommand, Stamp } from '../../engine/api/ClusterCommand.ts';
import type { Pace } from '../../protocol/Pace.ts';
import type { Moment, RunRecord } from '../run/past/RunRecord.ts';

/** All clusters of a visit, as the rows hold them. */
export interface ClusterRecord {
  /** The open profile. */
  readonly open: string;
  readonly runs: readonly { readonly name: string; readonly run: RunRecord }[];
}

/** The root row of a visit and the versions that wrote it. */
export interface RootRecord {
  readonly format: 1;
  /** Row of the `ClusterRecord`. */
  readonly row: number;
  /** Version of the processes' state, and revision of the engine. */
  readonly state: number;
  readonly engine: string;
  /** Persistent containers of later epochs may not be changed in place. */
  readonly epoch: number;
}

/** What happened since the rows were written last. */
export interface MomentRecord {
  /** Real time, ms since the Unix epoch. */
  readonly written: number;
  readonly running: boolean;
  readonly pace: Pace;
  /** The open cluster's current moment. */
  readonly moment: Moment;
}

/** Returns a run's record extended by later commands of its current branch and a new moment. */
export function continued(
  run: RunRecord,
  later: readonly RecordedCommand[],
  moment: Moment,
): RunRecord {
  const open = run.branches.at(-1)!;
  const until: Stamp =
    open.until.step < moment.step || open.until.at < moment.at ? moment : open.until;
  const others = run.branches.slice(0, -1);
  const branches = [...others, { ...open, until, commands: [...open.commands, later] }];
  return { ...run, branches, moment };
}
