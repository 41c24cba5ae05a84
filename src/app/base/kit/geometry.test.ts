import { expect, it } from 'vitest';
import { lineThrough, middleOf, rectAround, rectAt, rectBetween } from './geometry.ts';

it('a rectangle is the same from its middle and from any two opposite corners', () => {
  const rect = rectAt(10, 20, 40, 6);
  expect(rectAround(middleOf(rect), 40, 6)).toEqual(rect);
  expect(rectBetween([50, 20], [10, 26])).toEqual(rect);
});

it('a corner takes at most half of a stretch, and a repeated point is none', () => {
  expect(
    lineThrough(
      [
        [0, 0],
        [8, 0],
        [8, 0],
        [8, 64],
      ],
      10,
    ),
  ).toBe('M0,0L4,0Q8,0 8,4L8,64');
  expect(lineThrough([], 10)).toBe('');
});
