import { objectOfRow } from '../../../../protocol/gateways.ts';
import type { Journey, Stop } from '../../../../protocol/journey.ts';
import type { Point, Rect } from '../../../base/kit/geometry.ts';
import {
  boundsOf,
  clamp,
  distance,
  lineThrough,
  middleOf,
  rectAround,
  sharedArea,
} from '../../../base/kit/geometry.ts';
import { lengthOf, partOf, upToNearest } from '../../../base/kit/polyline.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { Places } from '../Places.ts';
import { BROWSER, gateKey, tileKey } from '../Places.ts';

/** The way to a stop. The dot moves along `dot`, which may end earlier, and `box` is what it has reached. */
export interface Leg {
  readonly points: readonly Point[];
  readonly dot?: readonly Point[];
  readonly box?: Rect | undefined;
  /** The place of its number. */
  readonly number?: Point;
}

/** The dot waits this far before a wire's end, so that it covers no text. */
const BEFORE = 13;

/** The width of the ring around the dot. */
const HALO = 5;

/** The height of a Pod's socket. */
const SOCKET = 20;

/** The width up to which a box is a Service's disc. */
const DISC_MAX = 30;

const NUMBER_PX = 24;

/** The length of the way of a request that reaches nothing on the diagram. */
const STUB = 18;

/** The height of the label at a loose end, the width of its mark, and its font size. */
const LABEL = { h: 22, mark: 34, fontSize: 12 };

/** Returns the place of a stop's number: at the lower right corner, or below a disc. Problems and notes are above.
 * The numbers of `later` stops at the same place follow it. */
function numberAt({ x, y, w, h }: Rect, later: number): Point {
  if (w <= DISC_MAX) return [x + w / 2, y + h + 12];
  // In a flat tile it would cover the Pod's status.
  return [x + w + (h > DISC_MAX ? -6 : 3) - later * NUMBER_PX, y + h - 2];
}

/** Returns the way from a box that leads nowhere. */
function stub(box: Rect | undefined): readonly Point[] {
  if (!box) return [];
  const start: Point = [box.x + box.w, box.y + box.h / 2];
  return [start, [start[0] + STUB, start[1]]];
}

function originOf({ from, client }: Journey): string {
  return client === '' ? BROWSER : from;
}

/** Walks along the wires from stop to stop. */
class Walk {
  readonly legs: Leg[] = [];
  readonly #places: Places;
  readonly #workloadOf: (pod: string) => string;
  /** The last object that was reached, and the distance from it to the last gate. */
  #at: string;
  #done = 0;
  /** The stops from the client to here, without the calls that have returned. */
  readonly #open: { readonly stop: Stop; readonly leg: Leg }[] = [];

  constructor(places: Places, origin: string, workloadOf: (pod: string) => string) {
    this.#places = places;
    this.#at = origin;
    this.#workloadOf = workloadOf;
  }

  to(stop: Stop, later: number): void {
    if (stop.code.startsWith('answer.')) return void this.legs.push(this.#back(stop));
    // After a call has ended at a Pod, the next one begins at a caller that was passed.
    if (/^pod\.(?:answers|accepts|notHttp)$/.test(this.#open.at(-1)?.stop.code ?? '')) {
      this.#open.length =
        this.#open.findLastIndex((o) => o.stop.code === 'pod.calls' && o.stop.at === stop.at) + 1;
      this.#at = stop.at;
    }
    const leg = stop.gate ? this.#toGate(stop.at, stop.gate) : this.#toObject(stop.at, later);
    this.legs.push(leg);
    this.#open.push({ stop, leg });
  }

  /** A response begins at its author, and not at a database or another server that the author has called. */
  #back({ params: { by } }: Stop): Leg {
    const author = this.#open.findLastIndex(({ stop: { code, params } }) =>
      by === 'ingress-nginx'
        ? code.startsWith('ingress.')
        : code.startsWith('pod.') && params['name'] === by,
    );
    const passed = author < 0 ? this.#open : this.#open.slice(0, author + 1);
    const points = passed.flatMap(({ leg }) => leg.points).toReversed();
    return { points: partOf(points, 0, lengthOf(points) - BEFORE - HALO) };
  }

  #toGate(pod: string, { direction, toward }: NonNullable<Stop['gate']>): Leg {
    const places = this.#places;
    const gate = places.box(gateKey(this.#workloadOf(pod), direction));
    // A card of the overview has no gate of its own.
    const [tile, card] = [places.box(pod), places.box(this.#workloadOf(pod))];
    if (card && tile?.y === card.y && pod !== this.#workloadOf(pod))
      return { points: [], dot: [[card.x + card.w / 2, card.y - HALO]] };
    const way = toward ? places.way(this.#at, toward) : undefined;
    if (!way) {
      const start = stub(places.box(this.#at));
      if (!gate) return { points: start };
      const [x, y] = middleOf(gate);
      return { points: start[0] ? [start[0], [x, start[0][1]], [x, y]] : [[x, y]] };
    }
    const from = this.#done;
    this.#done = Math.max(
      from,
      gate ? lengthOf(upToNearest(way, middleOf(gate))) : lengthOf(way) / 2,
    );
    return { points: partOf(way, from, this.#done) };
  }

  #toObject(key: string, later: number): Leg {
    const places = this.#places;
    const box = key ? (places.row(tileKey(key)) ?? places.box(key)) : undefined;
    const [from, done] = [this.#at, this.#done];
    if (!box) return { points: stub(places.box(from)) };
    [this.#at, this.#done] = [key, 0];
    const number = numberAt(box, later);
    const isInside = objectOfRow(from) === objectOfRow(key);
    if (isInside) return { points: [], dot: [number], box, number };
    const way = places.way(from, key);
    if (!way) return { points: [[box.x - BEFORE, middleOf(box)[1]]], box, number };
    // The wire to a Pod on a card of the overview would cross its text.
    if (key.startsWith('Pod/') && way.at(-1)![0] > box.x + BEFORE)
      return { points: [], dot: [number], box, number };
    const length = lengthOf(way);
    const dot = partOf(way, done, Math.max(done, length - BEFORE));
    return { points: partOf(way, done, length), dot, box, number };
  }
}

/** Returns the way to each stop of a request. A way is empty where nothing of it is drawn. */
export function legsOf(
  journey: Journey,
  places: Places,
  workloadOf: (pod: string) => string,
): readonly Leg[] {
  const walk = new Walk(places, originOf(journey), workloadOf);
  const placed = journey.stops.map((s) => (s.gate || s.code.startsWith('answer.') ? '' : s.at));
  for (const [i, stop] of journey.stops.entries())
    walk.to(stop, placed.slice(i + 1).filter((at) => at === stop.at).length);
  return walk.legs;
}

/** Returns the place of the cross at a failed stop. On a short wire, the answer's dot would cover it. */
export function crossPlace({ points, dot, box }: Leg, answer: Leg | undefined): Point | undefined {
  const [end, back] = [(dot ?? points).at(-1), answer?.points.at(-1)];
  return box && end && back && distance(end, back) < NUMBER_PX + HALO ? [box.x + HALO, box.y] : end;
}

/** Returns the way from a client to what it called, and its middle. It does not depend on the cause of a failure. */
export function symptomWay(
  journey: Journey,
  places: Places,
): { readonly points: readonly Point[]; readonly middle: Point } | undefined {
  const origin = originOf(journey);
  const called = journey.stops.map((s) => s.gate?.toward ?? s.at).find((k) => k && k !== origin);
  const points = (called && places.way(origin, called)) || stub(places.box(origin));
  const middle = partOf(points, 0, lengthOf(points) / 2).at(-1);
  return middle && { points, middle };
}

/** Returns the way to a name that leads nowhere, and its label: below or above the caller, where it covers less. */
export function looseEnd(
  caller: Rect,
  name: string,
  { taken, width }: Places,
): { readonly points: readonly Point[]; readonly label: Rect } {
  const x = caller.x + caller.w / 2;
  const w = Math.min(width, LABEL.mark + textWidth(name, LABEL.fontSize, 'mono'));
  const left = clamp(x - w / 2, 0, width - w);
  const end = (from: number, to: number) => {
    const label = { x: left, y: to > from ? to : to - LABEL.h, w, h: LABEL.h };
    const covered = taken.reduce((sum, box) => sum + sharedArea(box, label), 0);
    return { points: [from, to].map((y): Point => [x, y]), label, covered };
  };
  const bottom = caller.y + caller.h;
  const [below, above] = [end(bottom, bottom + STUB / 2), end(caller.y, caller.y - STUB / 2)];
  return above.covered <= below.covered && above.label.y >= 0 ? above : below;
}

/** Returns the stop at which a request has called a name or an address that leads nowhere. */
export function looseStop(stops: readonly Stop[]): Stop | undefined {
  const dead = stops.find(({ last }) => last);
  return dead?.code.startsWith('caller.') ? dead : undefined;
}

/** Returns the boxes that a request draws into: along its way, and at its loose end. */
export function trailBoxes(
  journey: Journey,
  places: Places,
  workloadOf: (pod: string) => string,
): Rect[] {
  const way = legsOf(journey, places, workloadOf).flatMap(({ points, dot = points }) => [
    ...points.map((point) => rectAround(point, 2 * HALO)),
    ...dot.slice(-1).map((point) => rectAround(point, NUMBER_PX + HALO)),
  ]);
  const loose = looseStop(journey.stops);
  const caller = loose && places.box(workloadOf(loose.at));
  if (!caller) return way;
  return [...way, boundsOf([looseEnd(caller, `${loose.params['target']}`, places).label], HALO)];
}

/** Returns SVG path data for the outline of a stop. That of a Pod's tile leaves room for its socket. */
export function stopOutline({ x, y, w, h }: Rect, key: string): string {
  const [left, top, right, bottom, middle] = [x + 1, y + 1, x + w - 1, y + h - 1, y + h / 2];
  const isPod = key.startsWith('Pod/');
  const gap = isPod && w > 2 * h ? SOCKET / 2 : 0;
  const corners: Point[] = [
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
  ];
  const radius = key.startsWith('Service/') ? 26 : isPod || key.includes('#') ? 5 : 9;
  // A start on the short side would leave its corners too little of it to bend.
  const start: Point = [x + w / 2, top];
  if (gap === 0) return lineThrough([start, ...corners.slice(1), corners[0]!, start], radius);
  return lineThrough([[left, middle - gap], ...corners, [left, middle + gap]], radius);
}
