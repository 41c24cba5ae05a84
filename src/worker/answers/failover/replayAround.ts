import { checkSize } from '../../run/presetLimits.ts';
import type { Run } from '../../run/Run.ts';

/**
 * Returns a copy of a run at the time `from`, or at its start if that is later. Its steps repeat
 * the run up to the first fault after `at`, and continue without that fault.
 */
export function replayAround(run: Run, from: number, at: number): Run {
  checkSize(run.cluster, 'copy');
  const copy = run.copyUntil(from, (c) => c.at > at && c.command.do === 'fault');
  copy.cluster.sim.trace.level = 'off';
  while (copy.step(from));
  return copy;
}

/** Runs the next step of a process, passing the network's own steps. Returns false after `until`. */
export function stepProcess(copy: Run, until: number): boolean {
  const { sim } = copy.cluster;
  const last = sim.current;
  while (sim.current === last) if (!copy.step(until)) return false;
  return true;
}
