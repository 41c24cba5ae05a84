import type { TextKeys } from '../../../base/kit/translate.ts';
import type { Loss, LossRun } from '../../../../protocol/failover.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { isRunning } from '../election/electionBeats.ts';

const BEAT_MS = 5000;

/** Returns the number of members that run. */
export function upIn({ members }: Loss): number {
  return members.filter(isRunning).length;
}

function captionOf(runs: readonly LossRun[], lost: number): TextKeys['even'] {
  const steps = runs.map((run) => run.steps[lost]!);
  if (steps.every((s) => !s.committed)) return 'stop';
  if (steps.some((s) => !s.committed)) return 'differ';
  if (lost === 0) return 'start';
  return runs.every((run, i) => upIn(steps[i]!) > run.quorum) ? 'spare' : 'last';
}

/** Returns a beat for each step of two runs, of which the first has an odd number of members. */
export function evenBeats(runs: readonly LossRun[]): readonly Beat[] {
  const [odd, even] = runs as readonly [LossRun, LossRun];
  return even.steps.map(({ members }, lost) => ({
    name: lost === 0 ? 'even:all' : 'even:off',
    caption: `even:${captionOf(runs, lost)}`,
    params: {
      lost,
      machines: members.flatMap((m) => (isRunning(m) ? [] : m.machine)).join(', '),
      odd: odd.steps[0]!.members.length,
      even: members.length,
      oddQuorum: odd.quorum,
      evenQuorum: even.quorum,
    },
    ms: BEAT_MS,
  }));
}
