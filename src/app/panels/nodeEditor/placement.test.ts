import { expect, it } from 'vitest';
import { placement } from './placement.ts';

const window = { width: 1366, height: 768 };
const map = { left: 360, right: 1366, top: 100, bottom: 680 };
const beside = (top: number) =>
  placement(800, 240, { window, map, node: { left: 900, right: 1200, top, bottom: top + 200 } });

it('stays at the top of the map, with a line to its node', () => {
  expect(beside(400)).toEqual({ left: 558, top: 100, stemLeft: 622, stemHeight: 60 });
});

it('moves up and then below, instead of covering its node', () => {
  expect(beside(256).top).toBe(0);
  expect(beside(255)).toMatchObject({ top: 463, stemHeight: 0 });
});
