import { expect, test } from 'vitest';
import { shortened } from '../../../engine/kubectl/errors.ts';
import { linesAfter } from './logs.ts';

test('[KC17] what is new in a log is found by its time, also when old lines are gone', () => {
  const all = ['1 a', '2 b', '2 c', '2 d', '3 e'];
  expect(linesAfter(all, { stamp: '', count: 0 })).toEqual(all);
  expect(linesAfter(all, { stamp: '2', count: 2 })).toEqual(['2 d', '3 e']);
  expect(linesAfter(all.slice(3), { stamp: '1', count: 1 })).toEqual(['2 d', '3 e']);
  expect(linesAfter(all, { stamp: '3', count: 1 })).toEqual([]);
});

test('[KC18] a value that is too long to read is cut where an error repeats it', () => {
  const name = 'x'.repeat(1_048_576);
  const text = shortened(`The ConfigMap "${name}" is invalid: too long`);
  expect(text).toMatch(
    /^The ConfigMap "x{199}… \(1,048,378 more characters\) is invalid: too long$/,
  );
  expect(shortened('a '.repeat(2000))).toBe('a '.repeat(2000));
});
