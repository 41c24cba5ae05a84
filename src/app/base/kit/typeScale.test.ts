import { expect, it } from 'vitest';
import { typeScaleFor } from './typeScale.ts';

it.each([
  [390, 844, 1],
  [1536, 730, 1],
  [1920, 1080, 1.2],
  [2560, 1440, 1.6],
  [3440, 900, 1],
  [5120, 2880, 1.6],
])('in a window of %i × %i, type is scaled by %f', (width, height, scale) => {
  expect(typeScaleFor(width, height)).toBe(scale);
});
