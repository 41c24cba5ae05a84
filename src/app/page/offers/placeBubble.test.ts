import { expect, it } from 'vitest';
import { placeBubble } from './placeBubble.ts';

const MAP = { x: 400, y: 50, w: 1000, h: 750 };
const SIZE = { w: 500, h: 120 };
const pod = (x: number) => ({ x, y: 600, w: 180, h: 48 });

it.each([
  ['the last node', [pod(1180)], { side: 'left', x: 662, y: 564, tip: 60 }],
  ['the first node', [pod(600)], { side: 'right', x: 798, y: 564, tip: 60 }],
  ['the middle node', [pod(890)], { side: 'below', x: 730, y: 666, tip: 250 }],
  ['all nodes', [pod(1180), pod(600), pod(890)], { side: 'below', x: 730, y: 666, tip: 250 }],
])('covers no Pod on %s', (_, pods, place) => {
  expect(placeBubble(SIZE, pods, MAP)).toEqual(place);
});

it('goes to the spare box, or else above the nodes, if there is no room below', () => {
  const low = { ...MAP, h: 650 };
  const place = (h: number) =>
    placeBubble(SIZE, [pod(890)], low, { ceiling: 470, spare: { ...MAP, y: 760, h } });
  expect(place(150)).toMatchObject({ side: 'apart', y: 760 });
  expect(place(100)).toMatchObject({ side: 'above', y: 332 });
});

it('stays inside a map from which the Pod has been moved out', () => {
  expect(placeBubble(SIZE, [{ ...pod(3000), y: -500 }], MAP)).toMatchObject({ x: 892, y: 58 });
});
