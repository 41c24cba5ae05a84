import fc from 'fast-check';
import { expect, it } from 'vitest';
import { segmentsOf } from '../../../base/kit/polyline.ts';
import { overlaps } from '../../../base/kit/geometry.ts';
import { placeCallouts } from './placeCallouts.ts';

const SIZES = [
  { width: 228, height: 90 },
  { width: 348, height: 56 },
];
const AREA = { width: 900, height: 600 };
const int = (min: number, max: number) => fc.integer({ min, max });
const BOX = fc.record({ x: int(0, 700), y: int(0, 500), w: int(20, 200), h: int(20, 100) });

it('covers neither the drawing nor another callout, and stays inside', () => {
  fc.assert(
    fc.property(fc.array(BOX, { minLength: 1, maxLength: 16 }), (taken) => {
      const wishes = taken
        .slice(0, 4)
        .map((anchor) => ({ anchors: [anchor], sizes: SIZES, insists: false }));
      const boxes = placeCallouts(wishes, taken, AREA).flatMap((spot) => spot?.box ?? []);
      for (const box of boxes) {
        expect([...taken, ...boxes].filter((b) => b !== box && overlaps(b, box))).toEqual([]);
        expect(
          Math.min(box.x, box.y, AREA.width - box.x - box.w, AREA.height - box.y - box.h),
        ).toBeGreaterThan(0);
      }
    }),
    { seed: 1, numRuns: 25 },
  );
});

it('leads no pointer through a callout or a thing', () => {
  fc.assert(
    fc.property(fc.array(BOX, { minLength: 4, maxLength: 24 }), (boxes) => {
      const taken = boxes.filter((box, i) => !boxes.slice(0, i).some((b) => overlaps(b, box)));
      const wishes = taken.slice(0, 4).map((a) => ({ anchors: [a], sizes: SIZES, insists: false }));
      const spots = placeCallouts(wishes, taken, AREA).flatMap((spot) => spot ?? []);
      const parts = spots.flatMap((spot) => segmentsOf(spot.line));
      const all = [...taken, ...spots.map((spot) => spot.box)];
      expect(all.filter((box) => parts.some((part) => overlaps(part, box)))).toEqual([]);
    }),
    { seed: 1, numRuns: 40 },
  );
});

it('bends its pointer to reach room that does not face the fault', () => {
  const anchor = { x: 0, y: 200, w: 200, h: 50 };
  const taken = [
    anchor,
    { x: 0, y: 0, w: 200, h: 120 },
    { x: 204, y: 190, w: 696, h: 410 },
    { x: 0, y: 254, w: 200, h: 346 },
  ];
  const [spot] = placeCallouts(
    [{ anchors: [anchor], sizes: SIZES.slice(0, 1), insists: false }],
    taken,
    AREA,
  );
  expect(spot?.line).toHaveLength(3);
});

it('takes the form that fits beside the fault', () => {
  const anchor = { x: 0, y: 0, w: 900, h: 200 };
  const taken = [anchor, { x: 0, y: 280, w: 900, h: 320 }];
  const [spot] = placeCallouts([{ anchors: [anchor], sizes: SIZES, insists: false }], taken, AREA);
  expect(spot).toMatchObject({
    form: 1,
    line: [
      [450, 210],
      [450, 200],
    ],
  });
});

it('covers a full drawing only for the callout that the user opened', () => {
  const anchor = { x: 400, y: 300, w: 100, h: 40 };
  const wishes = [false, true].map((insists) => ({ anchors: [anchor], sizes: SIZES, insists }));
  const spots = placeCallouts(wishes, [{ x: 0, y: 0, w: AREA.width, h: AREA.height }], AREA);
  expect(spots.map((spot) => spot?.covers)).toEqual([undefined, true]);
});
