import { expect, it } from 'vitest';
import { scrolledTo } from './shelf.ts';

const ROWS = ([0, 0, 1, 1, 0] as const).map((depth, i) => ({ uid: `${i}`, depth }));

it.each([
  ['', '0'],
  ['1', '0'],
  ['2', '1'],
  ['3', '2'],
  ['4', '4'],
])('a shelf of two rows that shows row "%s" starts at row %s', (selected, first) => {
  expect(scrolledTo(selected, ROWS, 2)[0]!.uid).toBe(first);
});
