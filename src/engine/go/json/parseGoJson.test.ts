import { expect, it } from 'vitest';
import { DEPTH_MAX, TOO_DEEP } from '../depth.ts';
import { parseGoJson } from './parseGoJson.ts';

it.each([
  ['{"a":1,"a":2}', ['a']],
  ['{"a":1,"a"\n:2}', ['a']],
  [String.raw`{"a":1,"\u0061":2}`, ['a']],
  [String.raw`{"a\\":1,"a\\":2}`, ['a\\']],
  [String.raw`{"a\"":1,"a\"":2}`, ['a"']],
  ['{"a":[{"":1,"":{"b":2}}]}', ['a[0].']],
  [String.raw`{"a":"{\"a\":1,\"a\":2}","b":": x :"}`, []],
])('finds the repeated keys of %j', (text, duplicates) => {
  expect(parseGoJson(text)).toMatchObject({ value: JSON.parse(text), duplicates });
});

it('accepts the maximum depth and refuses one level more', () => {
  const nested = (n: number): string => '['.repeat(n) + ']'.repeat(n);
  expect(JSON.stringify(parseGoJson(nested(DEPTH_MAX)).value)).toBe(nested(DEPTH_MAX));
  for (const n of [DEPTH_MAX + 1, 100_000]) expect(() => parseGoJson(nested(n))).toThrow(TOO_DEEP);
});
