import { expect, it } from 'vitest';
import type { LoadSecond } from '../../../engine/network/load/loadSeconds.ts';
import { PMap } from '../../../engine/sim/PMap.ts';
import { loaded } from './addDiskAndServers.ts';
import { recordSeconds } from './recordSeconds.ts';

it('keeps the results and the median of a second that 1.5 has saved', () => {
  const seconds = new PMap<string, object>();
  const series = { client: '10.244.1.2', host: '10.96.0.80', mode: 'ipvs rr', keepAlive: false };
  const counts = { answered: { a: 2, b: 1 }, failed: { refused: 1, 'HTTP 503': 2 } };
  seconds.set('key', { ...series, ...counts, at: 7_200_000, us: [90, 70, 80], syncUs: 0 });
  const state = recordSeconds('kernel', 'loads', { next: 2, seconds: seconds.snap() });
  expect(Object.keys(state)).toEqual(['next', 'record']);
  expect(loaded<LoadSecond>(state['record']).values()).toMatchObject([
    {
      ...series,
      second: 7,
      succeeded: 3,
      failed: 3,
      results: { 200: 3, 503: 2, refused: 1 },
      localUs: [80, 80, 80],
    },
  ]);
});
