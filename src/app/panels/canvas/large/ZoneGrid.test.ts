import { expect, it } from 'vitest';
import { ZoneGrid } from './ZoneGrid.ts';

const COUNTS = [1667, 1667, 1666];

it.each([0, 1, 2, 3])('finds each of 5,000 nodes at its place at zoom %i', (zoom) => {
  const grid = new ZoneGrid(COUNTS, 780, 480, zoom);
  const nodes = Array.from({ length: 5000 }, (_, i) => i);
  expect(nodes.map((i) => grid.at(grid.place(i)))).toEqual(nodes);
  expect(Math.max(...nodes.map((i) => grid.place(i)[0])) + grid.pitch).toBeLessThanOrEqual(780);
  expect(grid.height <= 480).toBe(zoom === 0);
});

it('moves across the border of a zone and stops at the edges', () => {
  const grid = new ZoneGrid(COUNTS, 780, 480, 3);
  expect(grid.neighbour(1, 1, 0)).toBe(1667);
  expect(grid.neighbour(1667, -1, 0)).toBe(1);
  expect(grid.neighbour(0, 0, 1)).toBe(2);
  expect([grid.neighbour(0, -1, 0), grid.neighbour(0, 0, -1)]).toEqual([0, 0]);
  expect(grid.neighbour(4999, 0, 1)).toBe(4999);
});
