import { expect, test } from 'vitest';
import { smallExperiment } from '../../../tooling/testing/experiments/smallExperiment.ts';
import type { Side } from './compareRuns.ts';
import { compareRuns, nextSide } from './compareRuns.ts';
import type { Readings } from './ExperimentRun.ts';
import { failureOf } from './RunError.ts';

const EXPERIMENT = smallExperiment();

function side(
  values: readonly (number | string)[],
  heading?: string,
  readings?: Readings,
): Side<never> {
  const runs = values.map((value) => ({
    values: {},
    measure: { value, outcome: undefined },
    readings,
    heading,
  }));
  return { choices: {}, runs };
}

const fiveTimes = (value: number): readonly number[] => Array.from({ length: 5 }, () => value);

test.each([
  [[0, 1, 7, 2, 0], 'clear'],
  [[0, 1, 8, 2, 0], 'unclear'],
  [fiveTimes(12), 'unclear'],
  [fiveTimes(17), 'unclear'],
  [fiveTimes(Infinity), 'clear'],
  [[0, 0, 0, 0], 'checking'],
  [['Pending'], 'none'],
])('the difference between 8–17 and %j is %s', (after, difference) => {
  expect(compareRuns(EXPERIMENT, [side([9, 17, 8, 10, 11]), side(after)])).toMatchObject({
    before: { range: { en: '8–17 in 5 runs' } },
    difference,
  });
});

test('equal numbers differ only if the file gives them different headings', () => {
  const pending = side(fiveTimes(0), 'Pending');
  expect(compareRuns(EXPERIMENT, [pending, pending]).difference).toBe('unclear');
  expect(compareRuns(EXPERIMENT, [pending, side(fiveTimes(0), 'Crashing')]).difference).toBe(
    'clear',
  );
});

test('both pictures come before further seeds, and a text gets no further seeds', () => {
  const [drawn, waiting] = [side([1]), side([])];
  expect(nextSide(EXPERIMENT, [drawn, waiting])).toBe(waiting);
  expect(nextSide(EXPERIMENT, [side(fiveTimes(1)), drawn])).toBe(drawn);
  expect(nextSide(EXPERIMENT, [side(['worker-1'])])).toBeUndefined();
});

test.each([
  [{ failedRequests: 1, restarts: 1 }, 'failedRequests'],
  [{ restarts: 1 }, 'restarts'],
  [{ timeUntilReady: Infinity }, 'timeUntilReady'],
])('if only After has %j, both report %s', (trouble, says) => {
  const sides = [{}, trouble].map((own) => {
    const values = Object.entries({ failedRequests: 0, restarts: 0, timeUntilReady: 3, ...own });
    const readings = Object.fromEntries(
      values.map(([name, value]) => [name, { value, outcome: { says: name } }]),
    );
    return side([0], undefined, readings as unknown as Readings);
  });
  expect(compareRuns(smallExperiment({ measure: 'auto' }), sides)).toMatchObject({
    before: { outcome: { says } },
    after: { outcome: { says } },
  });
});

test('a further seed that fails is reported in place of the range', () => {
  const failed = { ...side([1, 2]), failure: failureOf(new Error('lost')) };
  expect(compareRuns(EXPERIMENT, [failed]).before).toMatchObject({
    status: 'done',
    range: { en: 'run 3 of 5 did not finish' },
  });
});
