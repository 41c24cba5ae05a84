import { parseKey } from '../../../../protocol/keys.ts';
import type { DrawnRule } from '../../../base/draw/rules/DrawnRule.ts';
import { type Ground, placeRules } from '../../../base/draw/rules/placeRules.ts';
import { type AnchoredRule, tabSize } from '../../../base/draw/rules/tabs.ts';
import { overlaps, type Rect, rectAt } from '../../../base/kit/geometry.ts';
import { namespaceInKey, namespaceKey } from '../diagram/layout/keys.ts';
import type { Placed } from '../diagram/layout/places.ts';
import { FRAME_TOP } from '../diagram/layout/Sheet.ts';
import type { Places } from '../Places.ts';

type Anchor = Pick<AnchoredRule, 'anchor' | 'edge'>;

/** The distance of tabs from a frame's name and from its corner, and of a docked rule from the drawing, px. */
const MARGIN = 12;
/** The frame of a still picture is only as wide as its content, but has room for two tabs, px. */
const TABS_WIDTH = 340;
/** About the size of a Service's tab, and how far its edge is above the Service if it lies on top, px. */
const PILL_TAB = { w: 150, h: 20, rise: 14 };
/** The text of a still entrance can end just above its edge, so its rule is this much lower, px. */
const ENTRANCE_DROP = 4;
/** In a still picture, a tab moves this far off a border if it has the room, px. */
const CLEARANCE = 7;
/** A still picture grows upward by up to this much for a rule, px. */
const STILL_SPARE = 170;
/** About where the mark of a change lies, from its thing's upper right corner, px. */
const CHANGE_MARK = { inset: 22, rise: 12 };
/** A tab may reach this far into the padding of a neighbor, px. */
const TOUCH = 5;

const areFixed = ([first]: readonly Placed[]): boolean => first?.sheet.setting.isFixed === true;

/** Returns the part of a frame's upper edge that is free for tabs. */
function upperEdge({ sheet, top }: Placed, width: number): Rect {
  const name = sheet.things[0]!.box;
  // Below the browser, a frame has its name at the right, and the browser's wire at the left.
  if (sheet.setting.stacked) {
    const left = (sheet.door?.[0] ?? sheet.left) + MARGIN;
    return rectAt(left, top + FRAME_TOP, name.x - MARGIN - left, 0);
  }
  const x = name.x + name.w + MARGIN;
  const content = Math.max(x + TABS_WIDTH, ...sheet.things.map(({ box }) => box.x + box.w));
  const right = Math.min(width - MARGIN, sheet.setting.isFixed ? content : Infinity);
  return rectAt(x, top + FRAME_TOP, right - x, 0);
}

const isFreeIn = ({ taken }: Places, room: Rect): boolean =>
  !taken.some((box) => box.w * box.h > 0 && overlaps(box, room));

/** Returns how far below an object's edge its rules are in a still picture. */
function stillDrop(kind: string, { x, y, w, h }: Rect, places: Places): number {
  if (kind === 'Ingress') return ENTRANCE_DROP;
  if (kind === 'Service') return 0;
  return isFreeIn(places, rectAt(x, y + h + 1, w, PILL_TAB.h + CLEARANCE)) ? CLEARANCE : 0;
}

/** A Service has its selector below it, so its tab is at its right end, or else above it. */
function pillEdge({ x, y, w }: Rect, places: Places, isFixed: boolean): Rect {
  const beside = rectAt(x + w + 1, y, PILL_TAB.w, PILL_TAB.h);
  if (beside.x + beside.w <= places.width && isFreeIn(places, beside))
    return rectAt(x + w - (isFixed ? CLEARANCE : 2 * MARGIN), y, beside.w, 0);
  return rectAt(x, y - PILL_TAB.rise - (isFixed ? CLEARANCE : 0), w, 0);
}

/** Returns whether the tab of an object would cover another card, or the mark of a change. */
function coversIn({ sheet, top }: Placed, place: string, tab: Rect): boolean {
  const isCovered = (box: Rect): boolean => overlaps(box, { ...tab, y: tab.y - top }, -TOUCH);
  return sheet.things.some(({ key, shape, box, tag, within }) => {
    if (key !== place && shape === 'card' && isCovered(box)) return true;
    if (!tag || within) return false;
    const { inset, rise } = CHANGE_MARK;
    return isCovered(rectAt(box.x + box.w - inset - tag.w, box.y - rise, tag.w, tag.h));
  });
}

/** Returns where the diagram has the edges on which rules lie. */
export function anchorsOf(frames: readonly Placed[], places: Places) {
  const isFixed = areFixed(frames);
  const known = new Map<string, Anchor>(
    frames.map((frame) => [
      namespaceKey(frame.sheet.ns.name),
      { anchor: upperEdge(frame, places.width), edge: 'top' },
    ]),
  );
  /** Returns the box of an object that is drawn by itself. */
  const boxOf = (key: string): Rect | undefined => {
    const sheet = frames.find((frame) => frame.sheet.ns.name === namespaceInKey(key))?.sheet;
    const isDrawn = sheet?.things.some((thing) => thing.key === key && thing.shape !== 'gone');
    return isDrawn ? places.box(key) : undefined;
  };
  const of = (key: string): Anchor | undefined => {
    const { kind } = parseKey(key);
    const box = known.has(key) || kind === 'Namespace' ? undefined : boxOf(key);
    const anchor = box && kind === 'Service' ? pillEdge(box, places, isFixed) : box;
    const drop = box && isFixed ? stillDrop(kind, box, places) : 0;
    if (anchor) known.set(key, { anchor: { ...anchor, h: anchor.h + drop }, edge: 'bottom' });
    return known.get(key);
  };
  const covers = (rule: DrawnRule): boolean => {
    const ground = groundOf(frames, places, 0);
    const [spot] = placeRules([{ ...of(rule.place)!, tab: tabSize(rule) }], ground);
    return frames.some((frame) => coversIn(frame, rule.place, spot!.box));
  };
  return { of, boxOf, covers };
}

/** Returns the places with the room above some objects taken. Their tags are added after the layout. */
export function withTagsOn(places: Places, keys: readonly string[]): Places {
  const { rise } = CHANGE_MARK;
  const tags = keys
    .flatMap((key) => places.row(key) ?? [])
    .map(({ x, y, w }) => rectAt(x, y - rise, w, rise));
  return { ...places, taken: [...places.taken, ...tags] };
}

/** Returns where the diagram's rules may open, in a box of a height. */
export function groundOf(frames: readonly Placed[], places: Places, height: number): Ground {
  const above = areFixed(frames) ? STILL_SPARE : 0;
  return {
    area: rectAt(0, -above, places.width, Math.max(places.height, height) + above),
    taken: places.taken,
    dock: { x: frames[0]?.sheet.left ?? 0, y: places.height + MARGIN },
  };
}
