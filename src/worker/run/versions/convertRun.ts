import type { ChangedBehavior } from '../../../protocol/earlierWork.ts';
import type { KeyframeAt } from '../past/Branch.ts';
import { before } from '../past/Branch.ts';
import type { RunRecord } from '../past/RunRecord.ts';
import { Run } from '../Run.ts';
import { convertRecording } from './convertRecording.ts';
import { asForeign } from './foreignCommands.ts';
import { presentConfig, presentState, releaseOf } from './stateChanges.ts';

/** A run that this engine can continue, and what may behave differently in its open branch. */
export interface ConvertedRun {
  readonly run: RunRecord;
  readonly changed?: ChangedBehavior | undefined;
}

/**
 * Converts a run that another revision of the engine has saved, with a version of the state. This
 * engine may compute different states between two keyframes, so each branch keeps only its last one.
 */
export function convertRun(saved: RunRecord, state: number): ConvertedRun {
  const [config, release] = [presentConfig(saved.config), releaseOf(saved.config, state)];
  const { moment } = saved;
  const open = saved.branches.at(-1)!;
  const present = (k: KeyframeAt): KeyframeAt => {
    const { cluster } = new Run(config, {
      cluster: presentState(k.cluster, config, state),
      commands: [],
    });
    return { ...k, cluster: cluster.save(), calls: undefined };
  };
  const converted = saved.branches.map((branch) => {
    const isPast = (k: KeyframeAt): boolean => branch !== open || k.stamp.step <= moment.step;
    // A preset stores no keyframes.
    const last = branch.keyframes.findLast(isPast) ?? branch.keyframes[0];
    const start = last && present(last);
    const recording = { config, commands: asForeign(branch.commands.flat()), until: branch.until };
    const { commands, until, changed } = convertRecording(recording, release, start);
    const keyframes = start ? [start] : [];
    return { branch: { ...branch, commands: [commands], until, keyframes }, commands, changed };
  });
  const { branch, commands, changed } = converted.at(-1)!;
  const branches = converted.map((one) => one.branch);
  const isAtEnd = !before(moment, open.until) && moment.commands === open.commands.flat().length;
  const done = isAtEnd ? commands : commands.filter(({ seq }) => seq < moment.seq);
  const at = isAtEnd ? branch.until.at : Math.max(moment.at, done.at(-1)?.at ?? 0);
  const now = release ? { ...moment, at, commands: done.length } : moment;
  return { run: { ...saved, config, branches, moment: now, byTime: true }, changed };
}
