import type { Point } from '../../../base/kit/geometry.ts';
import { middleOf } from '../../../base/kit/geometry.ts';
import type { Board, Card } from './Board.ts';
import { GROUPED_NODES_MIN } from './Board.ts';
import { needsBody } from './OnBoard.tsx';
import type { NodeResult } from './Picture.ts';
import type { Show } from './Show.ts';

/** Sizes in em. */
const GAP = 1.2;
const TOP = 0.5;
const CONTROL_PLANE_H = 4.5;
const TO_LINE = 2.2;
const HEAD_H = 3;
const PADDING = 0.75;
const PORT_W = 4.4;
const CARD_W = { least: 10.5, most: 22 };
/** The least height leaves a worker's card room for a stamp, a tray and two lines. A higher card would be mostly empty. */
const HEIGHT = { least: 22, most: 27 };
/** The width of a wide box, and of an upright one, which has just room for three cards. */
const WIDTH = { wide: 53, upright: 38 };
/** The size of a presentation's caption, which the picture's type must not exceed, px. */
const EM_MAX = 34;
/** Where a control-plane card joins the API line, as a share of its width. */
export const JUNCTION_SHARE = 0.74;

/** Returns the font size for a box: 22 px in a presentation at 1280 × 720. */
export function emFor(width: number, height: number): number {
  const across = width < height ? WIDTH.upright : WIDTH.wide;
  return Math.max(12, Math.floor(Math.min(width / across, height / HEIGHT.least, EM_MAX)));
}

/** Places control-plane nodes above the API line and workers below. Undefined if their cards would be too small. */
export function largeBoard(show: Show, width: number, height: number): Board | undefined {
  const { nodes, scheduler } = show.first;
  const em = emFor(width, height);
  const upper = nodes.filter((n) => n.controlPlane);
  const lower = nodes.filter((n) => !n.controlPlane);
  const pitchOf = (row: readonly NodeResult[]): number =>
    Math.min((width + GAP * em) / row.length, (CARD_W.most + GAP) * em);
  const narrow = [upper, lower].some((row) => pitchOf(row) < (CARD_W.least + GAP) * em);
  const crowded = nodes.length >= GROUPED_NODES_MIN || upper.some((n) => needsBody(n, show));
  if (narrow || crowded || height < HEIGHT.least * em) return undefined;
  const margin = Math.max(0, height - HEIGHT.most * em) / 2;
  const apiY = margin + (TOP + CONTROL_PLANE_H + TO_LINE) * em;
  const cards = new Map<string, Card>();
  const place = (row: readonly NodeResult[], y: number, h: number): void => {
    const pitch = pitchOf(row);
    const w = pitch - GAP * em;
    row.forEach(({ name }, i) => {
      const x = (width + GAP * em - row.length * pitch) / 2 + i * pitch;
      const [padding, head] = [PADDING * em, HEAD_H * em];
      const body = { x: x + padding, y: y + head, w: w - 2 * padding, h: h - head - padding };
      const ports = [{ x: x + (w - PORT_W * em) / 2, y: y - em, w: PORT_W * em, h: 2 * em }];
      cards.set(name, {
        box: { x, y, w, h },
        body,
        berth: middleOf(body),
        kubelet: [x + w / 2, y],
        ports,
      });
    });
  };
  place(upper, margin + TOP * em, CONTROL_PLANE_H * em);
  const lowerY = apiY + (TO_LINE + 0.4) * em;
  place(lower, lowerY, height - margin - lowerY - 2);
  const own = cards.get(scheduler)?.box;
  if (!own) return undefined;
  const junction: Point = [own.x + own.w * JUNCTION_SHARE, apiY];
  return { width, em, cards, junction, way: `M${junction[0]} ${own.y + own.h - em / 2}V${apiY}` };
}
