import type { Order, Results } from '../protocol/orders.ts';
import type { RunInput } from '../protocol/RunInput.ts';
import type { Goal } from './Goals.ts';
import { runHash } from './run/presetLimits.ts';
import type { Run } from './run/Run.ts';
import { convertRecording } from './run/versions/convertRecording.ts';

/** Gives a new run its recorded commands, and returns the goal that replays them. */
export function startReplay(
  run: Run,
  input: RunInput,
  { byTime = false, release }: Pick<Extract<Order, { ask: 'start' }>, 'byTime' | 'release'>,
): Omit<Goal, 'id' | 'since' | 'from'> {
  const { commands, until, changed } = convertRecording(input, release);
  run.repeat(commands, until, byTime);
  const answer = (): Results['start'] => {
    run.finishRepeat();
    return { at: run.cluster.sim.now, hash: runHash(run.cluster), changed };
  };
  const lastStep = byTime ? undefined : until.step;
  return { until: until.at, lastStep, left: 1, of: 'time', answer, way: 'repeat' };
}
