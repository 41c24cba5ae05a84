import { sumOf } from '../../../base/kit/sumOf.ts';
import { objectOfRow } from '../../../../protocol/gateways.ts';
import { type Point, type Rect, rectAt } from '../../../base/kit/geometry.ts';
import { segmentsOf } from '../../../base/kit/polyline.ts';
import { type Placed, placesOf, wayToSide } from '../diagram/layout/places.ts';
import type { DrawnLine } from '../overview/CallLines.tsx';
import type { Face } from '../overview/faces.ts';
import type { Graph } from '../overview/Graph.ts';
import { curve, inletOf } from '../overview/lines.ts';
import { boxOn, scaledPoints, scaledRect, wayInto } from '../overview/overviewPlaces.ts';
import { BROWSER, type Places, withoutGate } from '../Places.ts';
import type { Focus } from './Focus.ts';
import { CURVE_W, DISC_W, LABEL_PX, NAME_PX, type Neighbors, type Side } from './neighborsOf.ts';

/** The room between two cards of a side, and around those below the frames. */
const GAP = { side: 20, below: 10 };
/** The x at which the lines of callers reach the frames. */
const EDGE_X = 10;
const LABEL_H = 16;
/** What a frame has above its content for its border and its name. */
export const TOP_FREE = 30;

export interface PlacedCard {
  readonly key: string;
  readonly face: Face;
  readonly box: Rect;
  readonly side: 'callers' | 'called' | 'below';
}

/** The cards around some frames, in the coordinates of those. */
export interface Surroundings {
  /** The x at which the drawing begins. It is negative if there are callers. */
  readonly left: number;
  /** The y at which it begins. Frames without their borders have free room above. */
  readonly top: number;
  readonly cards: readonly PlacedCard[];
  readonly lines: readonly DrawnLine[];
  readonly labels: readonly {
    readonly text: string;
    readonly box: Rect;
    readonly isCode: boolean;
  }[];
  /** The places of all that is drawn, and those of the frames alone. */
  readonly places: Places;
  readonly own: Places;
}

interface Choices {
  readonly graph: Graph;
  readonly focus: Focus | undefined;
  /** Without their borders, the frames end with their content. */
  readonly hasFrames: boolean;
  /** The least width of the whole, which leaves room for callouts. */
  readonly width: number;
}

function rowsBelow(faces: readonly Face[], { width, height }: Places): PlacedCard[] {
  const start = DISC_W + 2;
  let [x, y, end] = [start, height + GAP.below, 0];
  return faces.map((face) => {
    const [w, h] = [face.w * NAME_PX, face.h * NAME_PX];
    if (x > start && x + w > width - GAP.below) [x, y] = [start, end + GAP.below];
    const box = rectAt(x, y, w, h);
    [x, end] = [x + w + DISC_W, Math.max(end, y + h)];
    return { key: face.card.key, face, box, side: 'below' };
  });
}

const inletAt = ({ face, box }: PlacedCard): Point =>
  scaledPoints([inletOf(scaledRect(box, 1 / NAME_PX), face.disc !== undefined)], NAME_PX)[0]!;

/** Places the neighbors of some frames, and finds the ways between both. */
class Surrounder {
  readonly cards: PlacedCard[] = [];
  readonly lines: DrawnLine[] = [];
  readonly labels: Surroundings['labels'][number][] = [];
  readonly #frames: readonly Placed[];
  /** The x at which the lines of calls leave the frames. */
  readonly #right: number;

  constructor(frames: readonly Placed[], right: number) {
    this.#frames = frames;
    this.#right = right;
  }

  /** Puts the cards of a side in a column, level with the point at which their lines meet the subject. */
  add(side: 'callers' | 'called', { shown, more, cardsW, labelsW }: Side): void {
    const isLeft = side === 'callers';
    const x = isLeft
      ? EDGE_X - CURVE_W - labelsW - cardsW
      : this.#right + CURVE_W + labelsW + DISC_W;
    const ends = shown.map(({ link }) => (isLeft ? link!.call.to : link!.call.from));
    const routed = this.#frames.flatMap(({ sheet }) => sheet.routed);
    const levels = shown.map(
      ({ link }, i) => this.#inside(side, ends[i]!, link!.call.to).at(-1)?.[1] ?? 0,
    );
    const height = sumOf(shown.map(({ face }) => face.h * NAME_PX + GAP.side)) - GAP.side;
    let y = Math.max(
      TOP_FREE + GAP.below,
      (Math.min(...levels) + Math.max(...levels) - height) / 2,
    );
    for (const [i, { face, link, label, isMutual }] of shown.entries()) {
      const card = { key: face.card.key, face, side, box: rectAt(x, y, cardsW, face.h * NAME_PX) };
      const pieces = this.piecesOf(card, ends[i]!, link!.call.to);
      const start = isLeft ? x + cardsW : x - DISC_W - labelsW;
      this.cards.push(card);
      const wires = routed.filter(({ to }) => !isLeft && to === link!.call.to);
      // One line cannot show the weights of several rules.
      const width = wires.length === 1 ? wires[0]!.width : undefined;
      this.lines.push({ ...link!, pieces, width, isTurned: false, isMutual: isMutual === true });
      if (label)
        this.labels.push({
          text: label,
          isCode: true,
          box: rectAt(start, inletAt(card)[1] - LABEL_H - 2, labelsW - LABEL_PX / 2, LABEL_H),
        });
      y += card.box.h + GAP.side;
    }
    if (more)
      this.labels.push({
        text: more,
        isCode: false,
        box: rectAt(x, y - GAP.below, cardsW, LABEL_H),
      });
  }

  /** Returns the way from a caller to an object of the frames, or from such an object to a card that it calls. */
  piecesOf(card: PlacedCard, key: string, service: string): Point[][] {
    const { side, box } = card;
    const inside = this.#inside(side, key, service);
    const [inlet, edge] = [inletAt(card), inside.at(-1) ?? inletAt(card)];
    if (side === 'called') return [inside, [...curve(edge, [edge[0] + CURVE_W, inlet[1]]), inlet]];
    const y = box.y - GAP.below / 2;
    if (side === 'below') return [[...inside, [EDGE_X, y], [inlet[0], y], inlet]];
    return [
      [[box.x + box.w, inlet[1]], ...curve([EDGE_X - CURVE_W, inlet[1]], edge)],
      inside.length > 1 ? inside.toReversed() : [edge, edge],
    ];
  }

  #inside(side: PlacedCard['side'], key: string, service: string): Point[] {
    return wayToSide(this.#frames, key, side === 'called' ? this.#right : EDGE_X, service);
  }
}

/** Returns the cards and lines around the detailed frames. */
export function surround(
  frames: readonly Placed[],
  { callers, called, below }: Neighbors,
  choices: Choices,
): Surroundings {
  const { graph, focus, hasFrames } = choices;
  const inner = placesOf(frames);
  const right = hasFrames
    ? inner.width
    : Math.max(0, ...inner.taken.map(({ x, w }) => x + w)) + GAP.below;
  const surrounder = new Surrounder(frames, right);
  surrounder.add('callers', callers);
  surrounder.add('called', called);
  const { lines, labels } = surrounder;
  const cards = [...surrounder.cards, ...rowsBelow(below, inner)];
  const boxes = [...cards, ...labels].map(({ box }) => box);
  const left = Math.min(0, ...boxes.map(({ x }) => x - DISC_W));
  const size = {
    width: Math.max(right, choices.width + left, ...boxes.map(({ x, w }) => x + w + GAP.below)),
    height: Math.max(inner.height, ...boxes.map(({ y, h }) => y + h + GAP.below)),
  };
  const content = frames.flatMap(({ sheet }) =>
    sheet.things.flatMap(({ box, level }) => (level === 1 ? [] : box)),
  );
  const isEntered = frames.some(({ sheet }) => sheet.door);
  const isCropped = !hasFrames && !isEntered && frames[0]?.top === 0;
  const top = isCropped
    ? Math.max(0, Math.min(TOP_FREE, ...[...content, ...boxes].map(({ y }) => y - GAP.below)))
    : 0;
  const isInside = (key: string): boolean =>
    key === BROWSER
      ? isEntered || !focus
      : inner.box(key) !== undefined &&
        (!focus || focus.kept.has(objectOfRow(withoutGate(key))) || !inner.omits(key));
  const cardOf = (key: string): PlacedCard | undefined => {
    const stack = isInside(key) ? undefined : graph.homeOf(key)?.stack;
    return stack && cards.find((card) => graph.homeOf(card.key)!.stack === stack);
  };
  const own: Places = {
    ...inner,
    ...size,
    box: (key) => (isInside(key) ? inner.box(key) : undefined),
    taken: [
      ...inner.taken,
      ...boxes,
      ...lines.flatMap(({ pieces }) => pieces.flatMap(segmentsOf)),
      // A callout must stay out of what is cropped.
      ...(top > 0 ? [rectAt(0, 0, size.width, top)] : []),
    ],
  };
  const places: Places = {
    ...own,
    box(key) {
      const card = cardOf(key);
      return card ? boxOn(card.box, graph.homeOf(key)!, key, NAME_PX) : own.box(key);
    },
    omits: (key) => key !== '' && !cardOf(key) && (!isInside(key) || inner.omits(key)),
    way(from, to) {
      const [caller, target] = [cardOf(from), cardOf(to)];
      if (isInside(from) && isInside(to)) return inner.way(from, to);
      if (caller && caller === target) return wayInto(caller.box, to);
      const [card, key] = caller ? [caller, to] : [target, from];
      if (!card || key === BROWSER || !isInside(key)) return undefined;
      const points = surrounder.piecesOf(card, key, to).flat();
      return (card.side === 'callers') === (card === caller) ? points : points.toReversed();
    },
  };
  return { left, top, cards, lines, labels, places, own };
}
