import { expect, it } from 'vitest';
import { durationUs, fakeOf, fakeRun, phaseOf } from './fakes.ts';

const SECOND = 1e6;

it('[KU30] an annotation of one attempt counts before that of the container', () => {
  const a = { 'fake/run.web': 'code=0', 'fake/run.web.2': 'code=7' };
  expect([0, 1, 2].map((n) => fakeOf(a, 'run', 'web', n))).toEqual(['code=0', 'code=0', 'code=7']);
  expect(fakeOf(a, 'run', 'other', 0)).toBeUndefined();
});

it('[KU30] a run ends after its time with its code; the last attempt repeats', () => {
  const text = 'after=2s,code=1,reason=OOMKilled|after=1m';
  expect(fakeRun(text, 0)).toMatchObject({ afterUs: 2 * SECOND, code: 1, reason: 'OOMKilled' });
  expect(fakeRun(text, 1)).toMatchObject({ afterUs: durationUs('1m'), code: 0 });
  expect(fakeRun(text, 9)).toEqual(fakeRun(text, 1));
});

it('[KU30] answers of probes follow a schedule', () => {
  const schedule = '200 for=20s; 500 delay=1s for=5s; 200';
  const at = (s: number) => phaseOf(schedule, s * SECOND);
  expect([0, 19, 20, 24, 25].map((s) => at(s).value)).toEqual(['200', '200', '500', '500', '200']);
  expect(at(21).delayUs).toBe(SECOND);
});
