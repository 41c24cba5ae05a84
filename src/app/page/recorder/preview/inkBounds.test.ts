import { expect, it } from 'vitest';
import { inkBounds } from './inkBounds.ts';

const boundsOf = (...rows: string[]) => inkBounds(Uint32Array.from(rows.join(''), Number), 4);

it('finds the part of an image that is not background', () => {
  expect(boundsOf('0000', '0001', '0100')).toEqual({ x: 1, y: 1, width: 3, height: 2 });
  expect(boundsOf('7777', '7777')).toBeUndefined();
});
