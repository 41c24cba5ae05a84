import { expect, it } from 'vitest';
import { SPRIG } from './sprig.ts';

it.each([
  ['^\\d+$', '12', true],
  ['(?i)^ok', 'OK', true],
  ['^\\pL+$', '김치', true],
  ['^a', 'ba', false],
  ['^(?!x)', 'a', false],
])(
  "regexMatch reads %s in Go's syntax; an invalid pattern matches nothing",
  (pattern, text, result) => {
    expect(SPRIG['regexMatch']!.call([pattern, text])).toBe(result);
  },
);
