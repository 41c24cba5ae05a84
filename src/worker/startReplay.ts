import type { Results } from '../protocol/orders.ts';
import type { RunInput } from '../protocol/RunInput.ts';
import type { Goal } from './Goals.ts';
import { runHash } from './run/presetLimits.ts';
import type { Run } from './run/Run.ts';

/** Gives a new run its recorded commands, and returns the goal that replays them. */
export function startReplay(
  run: Run,
  { commands, until }: RunInput,
  byTime = false,
): Omit<Goal, 'id' | 'since' | 'from'> {
  run.repeat(commands, until, byTime);
  const answer = (): Results['start'] => {
    run.finishRepeat();
    return { at: run.cluster.sim.now, hash: runHash(run.cluster) };
  };
  const lastStep = byTime ? undefined : until.step;
  return { until: until.at, lastStep, left: 1, of: 'time', answer, way: 'repeat' };
}
