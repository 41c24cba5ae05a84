import { expect, it, vi } from 'vitest';
import type { Replay } from './tracesAttempts.ts';
import { compareAttempts } from './tracesAttempts.ts';

const MISS = { equal: false, path: 'Pod/web', expected: 1, got: 2 } as const;

/** The marks of a scenario whose first attempts matched. */
const marksOf = (matches: number): string => '+'.repeat(matches).padEnd(27, '-');

const matching = (isMatch: (seed: number) => boolean) =>
  vi.fn<Replay>(({ seed }) => Promise.resolve(isMatch(seed) ? undefined : MISS));

it('an unchanged scenario takes two attempts', async () => {
  const replay = matching((seed) => seed <= 12);
  expect(await compareAttempts('a', replay, marksOf(12))).toEqual({ equal: true });
  expect(replay).toHaveBeenCalledTimes(2);
});

it('a scenario may match with other seeds, but not with fewer than half as many', async () => {
  const above = (least: number) =>
    compareAttempts(
      'a',
      matching((seed) => seed > least),
      marksOf(12),
    );
  expect(await above(18)).toEqual({ equal: true });
  expect(await above(19)).toEqual({ ...MISS, path: 'Pod/web (matches: 5, down from 12)' });
});

it('a fault that spares the first seeds is found', async () => {
  const results = await Promise.all(
    ['a', 'b', 'c'].map((name) =>
      compareAttempts(
        name,
        matching((seed) => seed <= 4),
        marksOf(27),
      ),
    ),
  );
  expect(results).toContainEqual({ ...MISS, path: 'Pod/web (matches: 7, down from 27)' });
});

it('a new scenario needs one match', async () => {
  expect(
    await compareAttempts(
      'a',
      matching((seed) => seed === 24),
      '',
    ),
  ).toEqual({ equal: true });
  expect(
    await compareAttempts(
      'a',
      matching(() => false),
      '',
    ),
  ).toEqual(MISS);
});
