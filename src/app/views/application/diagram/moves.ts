import type { Thing } from './layout/Drawing.ts';
import type { Placed } from './layout/places.ts';
import type { Sheet } from './layout/Sheet.ts';
import { middleOf, type Rect } from '../../../base/kit/geometry.ts';
import type { Graph, Link } from '../overview/Graph.ts';

/** A thing by the name of its Namespace and its id. */
export interface Spot {
  readonly frame: string;
  readonly id: string;
}

/** The frame of the spots that are cards of the overview. No Namespace has this name. */
export const CARDS = '#cards';

export interface WalkedCard {
  readonly key: string;
  readonly box: Rect;
}

/** What the keys move through. */
export interface Walked {
  readonly frames: readonly Placed[];
  readonly cards: readonly WalkedCard[];
  readonly links: readonly Link[];
  readonly graph: Graph;
}

export type Direction = 'left' | 'right' | 'up' | 'down';

export function thingAt(frames: readonly Placed[], spot: Spot | undefined): Thing | undefined {
  const frame = frames.find((f) => f.sheet.ns.name === spot?.frame);
  return frame?.sheet.things.find((thing) => thing.id === spot?.id);
}

const stopsOf = (sheet: Sheet): Thing[] => sheet.things.filter((thing) => thing.label);

/** Returns the next thing of a column. A frame's name is the top of all its columns. */
function inColumn(sheet: Sheet, from: Thing, step: number): Thing | undefined {
  const [name, ...rest] = stopsOf(sheet);
  const column = from === name ? Math.min(...rest.map((t) => t.column)) : from.column;
  const own = rest.filter((thing) => thing.column === column);
  const all = [name!, ...own.sort((a, b) => a.box.y - b.box.y || a.box.x - b.box.x)];
  return all[all.indexOf(from) + step];
}

/** Returns the thing at the other end of a wire, or else the nearest one in that direction. */
function alongWire(sheet: Sheet, from: Thing, step: number): Thing | undefined {
  const stops = stopsOf(sheet).slice(1);
  const isOwn = from.shape === 'row';
  const key = (isOwn ? from.id : (from.within ?? from.key)) ?? from.action?.target;
  const ends = sheet.links.flatMap(([a, b]) =>
    (step > 0 ? a : b) === key ? (step > 0 ? b : a) : [],
  );
  const wired = stops.filter((thing) =>
    ends.includes(thing.key ?? thing.action?.target ?? thing.id),
  );
  const beside = stops.filter((thing) => (thing.column - from.column) * step > 0);
  const far = ({ box, column }: Thing): number =>
    Math.abs(box.y - from.box.y) + 1000 * Math.abs(column - from.column);
  return (wired.length > 0 ? wired : beside).sort((a, b) => far(a) - far(b))[0];
}

/** Returns where an arrow key leads: ← and → follow wires, ↑ and ↓ walk a column and on to the next frame. */
export function move(frames: readonly Placed[], spot: Spot, direction: Direction): Spot {
  const at = frames.findIndex((f) => f.sheet.ns.name === spot.frame);
  const [sheet, from] = [frames[at]?.sheet, thingAt(frames, spot)];
  if (!sheet || !from) return spot;
  const step = direction === 'right' || direction === 'down' ? 1 : -1;
  const isVertical = direction === 'up' || direction === 'down';
  const intoFrame = from.level === 1 && step > 0;
  const next = (isVertical || intoFrame ? inColumn : alongWire)(sheet, from, step);
  if (next) return { frame: spot.frame, id: next.id };
  const other = isVertical ? frames[at + step]?.sheet : undefined;
  return other ? { frame: other.ns.name, id: other.things[0]!.id } : spot;
}

/** Returns the nearest stop in a direction. Sideways, one at the other end of a call comes first. */
function nearest(
  stops: readonly (Spot & { readonly box: Rect })[],
  from: Rect,
  direction: Direction,
  linked: readonly string[],
) {
  const isVertical = direction === 'up' || direction === 'down';
  const step = direction === 'right' || direction === 'down' ? 1 : -1;
  const [x, y] = middleOf(from);
  const far = ({ box }: { readonly box: Rect }): number =>
    Math.abs(middleOf(box)[1] - y) + 4 * Math.abs(middleOf(box)[0] - x);
  const ahead = stops.filter(({ box }) => {
    const isInColumn = box.x < from.x + from.w && from.x < box.x + box.w;
    return isVertical
      ? isInColumn && (box.y - from.y) * step > 0
      : !isInColumn && (box.x - from.x) * step > 0;
  });
  const wired = isVertical ? [] : ahead.filter(({ id }) => linked.includes(id));
  return (wired[0] ? wired : ahead).sort((a, b) => far(a) - far(b))[0];
}

/** Returns where an arrow key leads in a drawing that may have both frames and cards. */
export function walk(
  { frames, cards, links, graph }: Walked,
  spot: Spot,
  direction: Direction,
): Spot {
  const inFrames = move(frames, spot, direction);
  if (inFrames !== spot) return inFrames;
  const things = frames.flatMap(({ sheet, top }) =>
    stopsOf(sheet).map(({ id, box, level }) => ({
      frame: sheet.ns.name,
      id,
      level,
      box: { ...box, y: box.y + top },
    })),
  );
  const own = cards.map(({ key, box }) => ({ frame: CARDS, id: key, box }));
  const from = [...things, ...own].find(({ frame, id }) => frame === spot.frame && id === spot.id);
  const stack = graph.homeOf(spot.id)?.stack.id;
  const linked = links.flatMap((link) =>
    link.from === spot.id ? link.to : link.to === stack ? link.from : [],
  );
  const stops =
    spot.frame === CARDS ? [...own, ...things.filter(({ level }) => level === undefined)] : own;
  const next = from && nearest(stops, from.box, direction, linked);
  // The cards below a frame are in no column of it.
  return (
    next ??
    (spot.frame !== CARDS && direction === 'down'
      ? own.find(({ box }) => box.y > from!.box.y + from!.box.h)
      : undefined) ??
    spot
  );
}
