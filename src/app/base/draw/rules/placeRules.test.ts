import { expect, it } from 'vitest';
import { overlaps, rectAt } from '../../kit/geometry.ts';
import { placeRules, type RuleSpot, type RuleWish } from './placeRules.ts';
import { countedTabs } from './tabs.ts';

const EDGE = rectAt(150, 50, 640, 0);
const TAB: RuleWish = { anchor: EDGE, edge: 'top', tab: { width: 150, height: 23 } };
const OPEN = { ...TAB, open: { width: 200, height: 130, above: 30 } };
const ground = (...taken: ReturnType<typeof rectAt>[]) => ({
  area: rectAt(0, 0, 800, 400),
  taken,
  dock: { x: 20, y: 410 },
});

it('opens a rule on its edge, in free room, and moves no other tab', () => {
  const card = rectAt(560, 90, 240, 200);
  const [, quiet] = placeRules([TAB, TAB], ground(card));
  const [open, still] = placeRules([OPEN, TAB], ground(card));
  expect(still).toEqual(quiet);
  expect([card, quiet!.box].some((box) => overlaps(box, open!.box))).toBe(false);
  // The outline is above the frame.
  expect(open!.box.y + OPEN.open.above).toBe(quiet!.box.y);
});

it("keeps the rule of a Pod off the neighboring nodes if the Pod's own has room", () => {
  const foreign = [rectAt(0, 0, 240, 400), rectAt(510, 0, 240, 400)];
  const anchor = rectAt(260, 100, 230, 40);
  const wish: RuleWish = { anchor, edge: 'side', tab: undefined, open: { ...OPEN.open, above: 0 } };
  const [spot] = placeRules([wish], { ...ground(anchor), foreign });
  expect(foreign.filter((node) => overlaps(node, spot!.box))).toEqual([]);
  expect(overlaps(anchor, spot!.box, 10)).toBe(true);
});

it('does not cover its own card when that is the only free room', () => {
  const anchor = rectAt(20, 60, 300, 60);
  const open = { width: 200, height: 90, above: 0 };
  const full = ground(anchor, rectAt(0, 140, 800, 260), rectAt(340, 0, 460, 140));
  const [spot] = placeRules([{ anchor, edge: 'bottom', tab: undefined, open }], full);
  expect(overlaps(anchor, spot!.box)).toBe(false);
});

it('docks a rule without free room, unless the user has selected it', () => {
  const full = ground(rectAt(0, 70, 800, 330));
  expect(placeRules([OPEN], full)).toMatchObject([
    { box: rectAt(20, 410, 200, 130), isDocked: true },
  ]);
  expect(placeRules([{ ...OPEN, insists: true }], full)).toEqual([
    { box: rectAt(590, 9, 200, 130) },
  ]);
});

it('without a dock, draws a rule in the free room of its own node or not at all', () => {
  const anchor = rectAt(260, 100, 230, 200);
  const spotBelow = (podsHeight: number, width = 200) => {
    const open = { width, height: 70, above: 0 };
    const taken = [{ ...anchor, h: podsHeight }, rectAt(260, 280, 230, 20)];
    const wish: RuleWish = { anchor, edge: 'inside', tab: undefined, open };
    return placeRules([wish], { ...ground(...taken), dock: undefined })[0]?.box;
  };
  expect(spotBelow(105)).toEqual(rectAt(275, 208, 200, 70));
  expect(spotBelow(120)).toBeUndefined();
  expect(spotBelow(105, 240)).toBeUndefined();
});

it.each([
  ['a full frame', [rectAt(0, 70, 800, 330)]],
  ['a frame that its name fills', [rectAt(0, 70, 800, 330), rectAt(100, 38, 700, 24)]],
])('asks for the room above %s with which a rule is at its edge', (_, taken) => {
  const headroom = placeRules([OPEN], ground(...taken))[0]!.headroom!;
  const area = rectAt(0, EDGE.y - headroom, 800, 600);
  const [{ box, ...rest }] = placeRules([OPEN], { ...ground(...taken), area }) as [RuleSpot];
  expect(rest).not.toHaveProperty('headroom');
  expect(box.y).toBe(area.y);
  expect(Math.abs(box.y + box.h - EDGE.y)).toBeLessThan(20);
});

it('shows two tabs of a frame, or as many as fit, and counts the others', () => {
  const rule = { id: '', place: '', title: '', brief: 'Pod Security baseline', spoken: '' };
  const counted = (count: number, width: number): number =>
    countedTabs(
      Array.from({ length: count }, () => ({
        rule,
        anchor: { ...EDGE, w: width },
        edge: 'top' as const,
        isOpen: false,
      })),
    ).length;
  expect([counted(2, 640), counted(4, 640), counted(2, 220)]).toEqual([0, 2, 1]);
});
