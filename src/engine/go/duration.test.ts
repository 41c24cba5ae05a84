import { expect, it } from 'vitest';
import { goDuration, goDurationNs } from './duration.ts';

it('parses what time.ParseDuration parses', () => {
  const valid = { '0': 0, '-0': 0, '+5s': 5e6, '1m30s': 9e7, '-1.5h': -5.4e9, '.5ms': 500 };
  const units = { '1.s': 1e6, '2µs': 2, '2μs': 2, '2us': 2, '1499ns': 1, '1500ns': 2 };
  for (const [text, us] of Object.entries({ ...valid, ...units })) {
    expect(goDuration(text), text).toBe(us);
  }
});

it('refuses what it refuses', () => {
  for (const text of ['', '-', '5', 's', '.s', '1d', '1m 30s', '1m30', '1m-3s', '1s\n', '1e3s']) {
    expect(goDuration(text), text).toBeUndefined();
  }
});

it('is exact to the nanosecond within 64 bits', () => {
  expect(goDurationNs('2562047h47m16.854775807s')).toBe(2n ** 63n - 1n);
  expect(goDurationNs('2562047h47m16.854775808s')).toBeUndefined();
  expect(goDurationNs('-2562047h47m16.854775808s')).toBe(-(2n ** 63n));
});
