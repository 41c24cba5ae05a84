import i18next from 'i18next';
import { expect, it } from 'vitest';
import { duration } from './clock.ts';
import { formatNumber } from './formatNumber.ts';

it.each([
  ['ko', ['541 ms', '2.1초', '5분', '33분 20초', '1시간 1분'], '10,000'],
  ['en', ['541 ms', '2.1 s', '5 m', '33 m 20 s', '1 h 1 m'], '10\u202f000'],
])('formats durations and numbers in %s', async (lng, durations, number) => {
  await i18next.init({ lng });
  expect([541e3, 2.1e6, 300e6, 2000e6, 3660e6].map(duration)).toEqual(durations);
  expect(formatNumber(10_000)).toBe(number);
});
