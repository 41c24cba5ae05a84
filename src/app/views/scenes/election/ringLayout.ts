import type { Point, Size } from '../../../base/kit/geometry.ts';

/** The places of etcd's members around a centre. */
export interface RingLayout {
  readonly centre: Point;
  /** By member. */
  readonly places: readonly Point[];
  /** The radius of a member, and with its timer. */
  readonly radius: number;
  readonly outer: number;
  /** Labels stand below the lowest members, and otherwise beside them. */
  readonly labelsBelow: boolean;
}

interface Options {
  /** The member at the top. */
  readonly first: number;
  /** What stands around each member and needs space. */
  readonly around: 'nothing' | 'timer' | 'timer and label';
}

/** Of three members the second is on top, so that they read from left to right. */
export const TOP_OF_THREE = 1;

const LABEL: Size = { width: 132, height: 36 };
const RADIUS = { min: 33, max: 62 };
/** How much wider than high the ring may become. */
const STRETCH = 1.45;
/** The ring's height is limited to this many radii of a member. */
const HEIGHT_RADII = 9;

/** Places `count` members in a box, clockwise. An even number stands in level rows where labels allow it. */
export function ringLayout(count: number, box: Size, { first, around }: Options): RingLayout {
  const inRows = count % 2 === 0 && (count < 6 || around === 'nothing');
  const start = -Math.PI / 2 - (inRows ? Math.PI / count : 0);
  const units = Array.from({ length: count }, (_, i): Point => {
    const angle = start + (2 * Math.PI * ((i - first + count) % count)) / count;
    return count === 1 ? [0, 0] : [Math.cos(angle), Math.sin(angle)];
  });
  const hasTimer = around !== 'nothing';
  const labelled = around === 'timer and label';
  const labelsBelow = count <= 3;
  const share = (labelsBelow ? 0.132 : count === 4 ? 0.115 : 0.088) * (hasTimer ? 1 : 1.6);
  const fitting = Math.min(box.height, box.width) * share;
  const radius = Math.max(RADIUS.min, Math.min(RADIUS.max, fitting));
  const outer = hasTimer ? radius * 1.32 : radius + 2;
  const [xs, ys] = [units.map(([x]) => x), units.map(([, y]) => y)];
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
  const below = labelled && labelsBelow ? LABEL.height : 0;
  const beside = labelled ? (labelsBelow ? LABEL.width / 3 : LABEL.width) : 0;
  const high = Math.min(box.height - below - 2 * outer - 4, HEIGHT_RADII * radius);
  const ry = high / Math.max(bottom - top, 1);
  const wide = (box.width / 2 - outer - beside) / Math.max(...xs, 0.5);
  const rx = Math.min(wide, (labelled || count <= 4 ? STRETCH : 2) * ry);
  const ryFit = Math.min(ry, STRETCH * rx);
  const centre: Point = [box.width / 2, (box.height - below - (top + bottom) * ryFit) / 2];
  const places = units.map(([x, y]): Point => [centre[0] + x * rx, centre[1] + y * ryFit]);
  return { centre, places, radius, outer, labelsBelow };
}
