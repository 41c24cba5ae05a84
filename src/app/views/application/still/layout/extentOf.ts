import {
  boundsOf,
  overlaps,
  type Rect,
  rectAround,
  rectAt,
  type Size,
} from '../../../../base/kit/geometry.ts';
import { type Placed, placesOf } from '../../diagram/layout/places.ts';
import type { Surroundings } from '../../focus/surround.ts';
import { BROWSER, type Places } from '../../Places.ts';
import { trailBoxes } from '../../request/trail.ts';
import { workloadOf } from '../../request/workloadOf.ts';
import type { Stills, StillState } from './Stills.ts';

/** The room around the things for sockets, fences and the marks of a request. */
const MARGIN = { x: 24, y: 14 };
/** The room around a neighbor for its disc and its number. */
const CARD_MARGIN = 12;
/** The room above a workload for the bar of its rollout. */
const BAR_HEIGHT = 30;
/** The room beside the name of an empty frame for the tab of its rule. */
const TAB_WIDTH = 280;
/** About the height of the rule that compares a request's path with that of an entrance. */
const PATH_RULE_HEIGHT = 80;
/** The room left of a card for its sockets, wires and fence. */
const SOCKETS_WIDTH = 60;
/** The browser at the left of a drawing, and above it. */
const BROWSER_SIZE = { beside: 60, above: { width: 92, height: 26 } };

/** The part of a drawing that all its states need. */
export interface Extent {
  readonly bounds: Rect;
  /** The right edge of the frames, or undefined if `default` is the only Namespace and has no frame. */
  readonly frameRight: number | undefined;
}

/** Returns the boxes of the things, fences, wires and slots of a frame. Each card has `above` px of room above it. */
function contentOf({ sheet, top }: Placed, hasName: boolean, above: number): Rect[] {
  return [
    ...sheet.things
      .filter(({ shape }) => hasName || shape !== 'namespace')
      .map(({ box, shape }) => {
        const room = shape === 'card' ? above : 0;
        return { ...box, y: top + box.y - room, h: box.h + room };
      }),
    // The margin around the middle of a tag covers the rest of it.
    ...sheet.things.flatMap(({ box, tag, sizes }) =>
      tag ? rectAt(box.x, top + box.y + (sizes?.['tag-top'] ?? 0) + tag.h / 2, 0, 0) : [],
    ),
    ...sheet.fences.map((box) => ({ ...box, y: top + box.y })),
    ...sheet.wires.flatMap(({ points }) => points.map(([x, y]) => rectAt(x, top + y, 0, 0))),
  ];
}

/** Returns the box of the browser, if a state's drawing has one. */
export function browserOf(frames: readonly Placed[], { hasBrowser }: Stills): Rect | undefined {
  const [first] = frames;
  if (!first || !(hasBrowser || frames.some(({ sheet }) => sheet.door))) return undefined;
  const { x, y } = placesOf(frames).box(BROWSER)!;
  const { beside, above } = BROWSER_SIZE;
  return first.sheet.setting.stacked
    ? rectAround([x, y - above.height / 2], above.width, above.height)
    : rectAround([x - beside / 2, y], beside);
}

/** Returns the boxes of the cards and labels around a focus, and that of its globe. */
function besideOf({ cards, labels, places }: Surroundings): Rect[] {
  const boxes = [...cards, ...labels].map(({ box }) => box);
  return [...boxes, places.box(BROWSER) ?? []].flat().map((box) => boundsOf([box], CARD_MARGIN));
}

/** Returns whether a drawing has room below an entrance for the rule of a path. */
export function hasRoomForPath(frames: readonly Placed[], bounds: Rect): boolean {
  return frames.some(({ sheet: { things }, top }) =>
    things.some(({ shape, box }) => {
      const room = { ...box, y: box.y + box.h + 1, h: PATH_RULE_HEIGHT };
      const isInside = shape === 'entrance' && top + room.y + room.h <= bounds.y + bounds.h;
      return isInside && !things.some((other) => overlaps(other.box, room));
    }),
  );
}

/** Returns whether a drawing has free room of a size to the left of a workload's card. */
export function hasRoomBeside(
  key: string,
  frames: readonly Placed[],
  bounds: Rect,
  { width, height }: Size,
): boolean {
  return frames.some(({ sheet: { things }, top }) => {
    const card = things.find(({ id, shape }) => id === key && shape === 'card')?.box;
    if (!card) return false;
    const room = rectAt(card.x - SOCKETS_WIDTH - width, card.y + card.h - height, width, height);
    const isInside = room.x >= bounds.x && top + room.y >= bounds.y;
    return isInside && !things.some(({ box }) => overlaps(box, room));
  });
}

/** Returns the boxes that a state's request draws into. It can leave the wires, and a sketch has none. */
function trailOf(
  frames: readonly Placed[],
  { journey, facts }: StillState,
  places?: Places,
): Rect[] {
  if (!journey || frames.some(({ sheet }) => sheet.setting.isSketch)) return [];
  return trailBoxes(journey, places ?? placesOf(frames), (key) =>
    workloadOf(key, facts.namespaces),
  );
}

/** Returns what must be in view of the frames of the last states, and of their `neighbors`. */
export function extentOf(
  states: readonly (readonly Placed[])[],
  stills: Stills,
  neighbors?: readonly Surroundings[],
): Extent {
  const all = states.flat();
  const isEmpty = all.every(({ sheet }) => sheet.things.length === 1);
  const isFramed =
    (neighbors
      ? states.some((frames) => frames.length > 1)
      : all.some(({ sheet }) => sheet.ns.name !== 'default')) ||
    isEmpty ||
    (stills.ruleRoom?.framed.length ?? 0) > 0;
  const above = stills.hasRollouts ? BAR_HEIGHT : 0;
  const boxes = all.flatMap((frame) => contentOf(frame, isFramed, above));
  const content = boundsOf(boxes.length > 0 ? boxes : [rectAt(0, 0, 0, 0)], MARGIN.x, MARGIN.y);
  const right = Math.min(
    Math.max(0, ...all.map(({ sheet }) => sheet.width)),
    content.x + content.w + (isEmpty && stills.ruleRoom?.framed.length ? TAB_WIDTH : 0),
  );
  const bottom = Math.max(0, ...all.map(({ sheet, top }) => top + sheet.height));
  const beside = neighbors
    ? neighbors.flatMap(besideOf)
    : states.flatMap((frames) => browserOf(frames, stills) ?? []);
  const trails = states.flatMap((frames, i) =>
    trailOf(frames, stills.states.at(i - states.length)!, neighbors?.[i]!.places),
  );
  return {
    bounds: boundsOf([isFramed ? rectAt(0, 0, right, bottom) : content, ...beside, ...trails]),
    frameRight: isFramed ? right : undefined,
  };
}
