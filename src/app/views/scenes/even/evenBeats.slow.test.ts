import { describe, expect, it } from 'vitest';
import { runOf } from '../../../../tooling/testing/failover.ts';
import { losses } from '../../../../worker/answers/failover/losses.ts';
import { evenBeats, upIn } from './evenBeats.ts';

describe('the scene of even numbers [WO42]', () => {
  it.each([
    [2, ['start', 'stop']],
    [4, ['start', 'last', 'stop']],
    [6, ['start', 'spare', 'last', 'stop']],
  ])('%i members survive no more losses than one member less', (even, captions) => {
    for (const seed of [1, 2, 3]) {
      const runs = losses(runOf(seed, 1), { even });
      expect(evenBeats(runs).map((b) => b.caption)).toEqual(captions.map((c) => `even:${c}`));
      const [odd, larger] = runs.map(({ steps }) =>
        steps.map((s) => s.members.filter((m) => m.condition === 'off').map((m) => m.machine)),
      );
      expect(odd).toEqual(larger);
      for (const { steps, quorum } of runs)
        expect(steps.map((s) => s.committed)).toEqual(steps.map((s) => upIn(s) >= quorum));
    }
  });

  it('refuses an odd number', () => {
    expect(() => losses(runOf(1, 1), { even: 3 })).toThrow('not an even number');
  });
});
