import { objectOfRow } from '../../../../../protocol/gateways.ts';
import {
  middleOf,
  overlaps,
  rectAround,
  type Point,
  type Rect,
} from '../../../../base/kit/geometry.ts';
import { segmentsOf } from '../../../../base/kit/polyline.ts';
import { BROWSER, type Places, withoutGate } from '../../Places.ts';
import type { Sign, Wire } from './Drawing.ts';
import { namespaceInKey } from './keys.ts';
import { fromPod } from './links.ts';
import { between, findWire, joined, straighten } from './router.ts';
import { type Routed, type Sheet, SMALL_H } from './Sheet.ts';
import { shownCalls } from './spoken.ts';

/** A frame with its place in the diagram. */
export interface Placed {
  readonly sheet: Sheet;
  readonly top: number;
}

/** How far above its lower edge a line leaves an Ingress sideways. */
const BELOW_NOTE = 10;

/** The room below a frame. */
export const FRAME_GAP = 6;

/** Puts frames one below the other. */
export function stack(sheets: readonly Sheet[]): Placed[] {
  let next = 0;
  return sheets.map((sheet) => {
    const top = next + sheet.above;
    next = top + sheet.height + FRAME_GAP;
    return { sheet, top };
  });
}

export function heightOf(frames: readonly Placed[]): number {
  const last = frames.at(-1);
  return last ? last.top + last.sheet.height : 0;
}

const shifted = (points: readonly Point[], top: number): Point[] =>
  points.map(([x, y]) => [x, y + top]);

/** Returns the x of the lane that runs beside all frames. */
const marginOf = ({ sheet }: Placed): number => sheet.left / 2;

function originOf(frames: readonly Placed[]): Point {
  const first = frames[0]?.sheet;
  if (first?.setting.stacked) return [first.left + 44, 0];
  return [0, (first?.door?.[1] ?? 72) + (frames[0]?.top ?? 0)];
}

/** Returns the way from the browser to the point where its wire enters a frame. */
export function leadOf(frames: readonly Placed[], frame: Placed): Point[] {
  const { door, setting } = frame.sheet;
  if (!door) return [];
  const origin = originOf(frames);
  const isBelow = setting.stacked && frame === frames[0];
  const [x, y, end] = [
    isBelow ? door[0] : marginOf(frame),
    setting.stacked ? 4 : origin[1],
    door[1] + frame.top,
  ];
  return straighten([origin, [origin[0], y], [x, y], [x, end], [door[0], end]]);
}

function boxIn({ sheet, top }: Placed, key: string): Rect {
  const own = sheet.boxes.get(key) ?? sheet.things.find((thing) => thing.key === key)?.box;
  const workload =
    withoutGate(key) !== key && sheet.things.find((t) => t.key === withoutGate(key))?.box;
  if (!own && objectOfRow(key) !== key) return boxIn({ sheet, top }, objectOfRow(key));
  const box = own ?? (workload || sheet.things[0]!.box);
  return { ...box, y: box.y + top };
}

function ownerIn({ ns }: Sheet, key: string): string {
  const bare = withoutGate(key);
  return ns.workloads.find((w) => w.pods.some((pod) => pod.key === bare))?.key ?? bare;
}

/** Returns the way between two keys of one frame: along its wire, or else through the gutters. */
function wayIn(
  sheet: Sheet,
  from: string,
  to: string,
  ins = sheet.ins,
): readonly Point[] | undefined {
  const drawn = sheet.ways.get(`${from}>${to}`);
  if (drawn) return drawn;
  const owner = ownerIn(sheet, from);
  const [start, end] = [sheet.outs.get(owner), ins.get(to)];
  if (!start || !end) return sheet.ways.get(`${from}>${ownerIn(sheet, to)}`);
  const way =
    sheet.ways.get(`${owner}>${to}`) ??
    joined(start, findWire({ from, to, ...between(start, end) }, sheet), end);
  const { pods = [], bus = 0 } = sheet.callers.get(owner) ?? {};
  const edge = pods.find(([key]) => key === from)?.[1];
  return edge ? fromPod(edge, bus, way) : way;
}

/** Returns the way from a thing to the lane beside the frames. */
function wayOut(frame: Placed, key: string): Point[] {
  const { sheet, top } = frame;
  const port = sheet.ins.get(key) ?? sheet.podIns.get(key) ?? sheet.outs.get(ownerIn(sheet, key));
  const [x, y] = middleOf(boxIn(frame, key));
  if (!port)
    return [
      [x, y],
      [marginOf(frame), y],
    ];
  const margin = {
    stub: [[marginOf(frame), port.stub.at(-1)![1]] as Point],
    lanes: [marginOf(frame)],
  };
  return shifted(
    joined(port, findWire({ from: key, to: '', ...between(port, margin) }, sheet), margin),
    top,
  );
}

/** Returns the way from a thing to a line at the left or the right of the frames. That of a route begins at its rule for `service`. */
export function wayToSide(
  frames: readonly Placed[],
  key: string,
  x: number,
  service: string,
): Point[] {
  const isLeaving = x > (frames[0]?.sheet.left ?? 0);
  const ruleIn = ({ sheet }: Placed) =>
    sheet.routed.find(({ to, start }) => isLeaving && start && to === service)?.start;
  const frame =
    frames.find(ruleIn) ?? frames.find(({ sheet }) => sheet.ns.name === namespaceInKey(key));
  if (!frame) return [];
  const { sheet, top } = frame;
  const owner = ownerIn(sheet, key);
  const own = isLeaving ? sheet.outs.get(owner) : (sheet.ins.get(key) ?? sheet.podIns.get(key));
  const port = ruleIn(frame) ?? own;
  const isEntrance = isLeaving && key.startsWith('Ingress/');
  if (!port || isEntrance) {
    const box = boxIn(frame, key);
    // The note about an Ingress's controller is beside its upper part.
    const y = box.y + (isEntrance ? box.h - BELOW_NOTE : Math.min(box.h, SMALL_H) / 2);
    return [
      [isLeaving ? box.x + box.w : box.x, y],
      [x, y],
    ];
  }
  const side = { stub: [[x, port.stub.at(-1)![1]] as Point], lanes: [x] };
  const way = joined(port, findWire({ from: key, to: '', ...between(port, side) }, sheet), side);
  const { pods = [], bus = 0 } = sheet.callers.get(owner) ?? {};
  const edge = isLeaving && pods.find(([pod]) => pod === key)?.[1];
  return shifted(edge ? fromPod(edge, bus, way) : way, top);
}

/**
 * Returns the way of a rule to a Service of another frame through the gutters, if one is free.
 * The margin has the wires of listeners, so a way along it seems to lead to their routes.
 */
function wayAcross(
  frames: readonly Placed[],
  [a, b]: readonly [Placed, Placed],
  from: string,
  to: string,
): Point[] | undefined {
  const near = a.sheet.routed.find((wire) => wire.from === from && wire.to === to)?.start;
  const far = b.sheet.ins.get(to);
  if (!near || !far) return undefined;
  const start = { ...near, stub: shifted(near.stub, a.top) };
  const end = { stub: shifted(far.stub, b.top), lanes: far.lanes };
  const blocks = frames.flatMap(({ sheet, top }) =>
    [...sheet.blocks, ...sheet.things.flatMap((t) => (t.within ? [] : t.box))].map((box) => ({
      ...box,
      y: box.y + top,
    })),
  );
  const streets = frames.flatMap(({ sheet, top }) => [top, ...sheet.streets.map((y) => y + top)]);
  const line = findWire({ from, to, ...between(start, end) }, { blocks, streets });
  if (segmentsOf(line).some((s) => blocks.some((block) => overlaps(s, block)))) return undefined;
  return straighten(joined(start, line, end));
}

/** Returns the way to a Pod that passes the first Service which selects it. */
function wayByService(sheet: Sheet, from: string, pod: string): Point[] | undefined {
  const service = sheet.ns.services.find((s) => sheet.ways.has(`${s.key}>${pod}`));
  const first = service && wayIn(sheet, from, service.key);
  if (!first) return undefined;
  const second = sheet.ways.get(`${service.key}>${pod}`)!;
  return straighten([...first, [second[0]![0], first.at(-1)![1]], ...second]);
}

/** Returns boxes around the signs and the wires of a frame, except its tethers. */
function inkOf({ wires, signs }: Sheet): Rect[] {
  const segments = wires
    .filter((wire) => wire.look !== 'tether')
    .flatMap(({ points }) => segmentsOf(points));
  return [...segments, ...signs.map(({ at }) => rectAround(at, 24))];
}

/** Returns the calls between two frames. */
function callsAcross(frames: readonly Placed[]): Routed[] {
  const { setting } = frames[0]?.sheet ?? {};
  const has = (ports: 'ins' | 'outs', key: string): boolean =>
    frames.some(({ sheet }) => sheet[ports].has(key));
  return (setting ? shownCalls(setting) : [])
    .filter(({ from, service }) => has('outs', from) && has('ins', service))
    .map(({ from, service, first, dropped }) => ({
      from,
      to: service,
      look: first > 0 ? 'solid' : 'dotted',
      isCut: dropped !== undefined,
    }));
}

/** Returns the wires between frames, of listeners, rules and calls, and the signs at their ends. */
export function bridgesOf(frames: readonly Placed[], places: Places) {
  const wires: Wire[] = [];
  const signs: Sign[] = [];
  const attached = frames
    .flatMap(({ sheet }) => sheet.routed)
    .filter(({ from, to }) => from.startsWith('Gateway/') || !places.omits(to));
  for (const wire of [...attached, ...callsAcross(frames)]) {
    const { from, to, look, tone, isCut, width } = wire;
    const isBridge = namespaceInKey(from) !== namespaceInKey(to);
    const points = isBridge ? places.way(from, to) : undefined;
    if (!points) continue;
    const [id, [x, y]] = [`${from}>${to}`, points.at(-1)!];
    const tipTone = look === 'off' ? 'pale' : tone;
    // Where they share the margin, a working wire lies on top.
    wires[look === 'off' ? 'unshift' : 'push']({ id, points, look, tone, width });
    if (isCut) signs.push({ id, shape: 'cross', at: [x - 12, y], tone });
    else signs.push({ id, shape: 'tip', at: [x, y], tone: tipTone, ...(width && { size: width }) });
  }
  // A rule's missing Service in another Namespace has no box, so its wire ends in a cross.
  for (const { sheet, top } of frames)
    for (const { from, to, start, tone } of sheet.routed) {
      if (!start || !tone || namespaceInKey(to) === sheet.ns.name || !places.omits(to)) continue;
      const [id, [x, y]] = [`${from}>${to}`, start.stub[0]!];
      const at: Point = [start.lanes[0]!, top + y];
      wires.push({ id, points: [[x, top + y], at], look: 'off', tone });
      signs.push({ id, shape: 'cross', at, tone });
    }
  return { wires, signs };
}

/** Returns where everything is, for the layers above the diagram. */
export function placesOf(frames: readonly Placed[]): Places {
  const byName = new Map(frames.map((frame) => [frame.sheet.ns.name, frame]));
  const frameOf = (key: string) => byName.get(namespaceInKey(key));
  const origin = originOf(frames);
  const way = (from: string, row: string): readonly Point[] | undefined => {
    const to = objectOfRow(row);
    const [a, b] = [frameOf(from), frameOf(to)];
    if (!b || (!a && from !== BROWSER)) return undefined;
    const inside =
      (!a || a === b) &&
      (wayIn(b.sheet, from, to) ??
        wayByService(b.sheet, from, to) ??
        wayIn(b.sheet, from, to, b.sheet.podIns));
    if (inside) return straighten([...(a ? [] : leadOf(frames, b)), ...shifted(inside, b.top)]);
    const across = a && wayAcross(frames, [a, b], from, to);
    if (across) return across;
    const start = a ? wayOut(a, from) : [origin, [marginOf(b), origin[1]] as Point];
    return straighten([...start, ...wayOut(b, to).reverse()]);
  };
  return {
    width: Math.max(0, ...frames.map((frame) => frame.sheet.width)),
    height: heightOf(frames),
    box(key) {
      if (key === BROWSER) return { x: origin[0], y: origin[1], w: 0, h: 0 };
      const frame = frameOf(key);
      return frame && boxIn(frame, key);
    },
    omits(key) {
      const sheet = frameOf(key)?.sheet;
      if (!sheet) return false;
      const keys = [objectOfRow(key), ownerIn(sheet, key)];
      return !keys.some((own) => sheet.boxes.has(own) || sheet.things.some((t) => t.key === own));
    },
    row: (key) => (frameOf(key)?.sheet.boxes.has(key) ? boxIn(frameOf(key)!, key) : undefined),
    way,
    taken: frames.flatMap(({ sheet, top }) =>
      [
        ...sheet.things.filter((t) => !t.within).map((t) => t.box),
        ...sheet.fences,
        ...inkOf(sheet),
      ].map((box) => ({ ...box, y: box.y + top })),
    ),
  };
}
