import { colour } from './colours.ts';
import type { MarkName, Shape } from './marks.ts';
import { MARKS } from './marks.ts';

/** A canvas context, in the page or in a worker. */
export type Pen = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

const paths = new Map<string, Path2D>();

function pathOf(d: string): Path2D {
  let p = paths.get(d);
  if (!p) paths.set(d, (p = new Path2D(d)));
  return p;
}

/** Colours that marks and lines are drawn in, for a worker. */
export function allColours(): Readonly<Record<string, string>> {
  const shapes = Object.values<readonly Shape[]>(MARKS).flat();
  const tokens = new Set(shapes.flatMap((s) => [s.fill, s.stroke]));
  for (const line of ['panel', 'api', 'raft', 'data']) tokens.add(line);
  return Object.fromEntries([...tokens].flatMap((x) => (x === undefined ? [] : [[x, colour(x)]])));
}

function paintShape(g: Pen, s: Shape): void {
  const path = pathOf(s.d);
  g.globalAlpha *= s.opacity ?? 1;
  if (s.fill !== undefined) {
    g.fillStyle = colour(s.fill);
    g.fill(path);
  }
  if (s.stroke !== undefined) {
    g.strokeStyle = colour(s.stroke);
    g.lineWidth = s.width ?? 1;
    g.lineCap = s.flat ? 'butt' : 'round';
    g.lineJoin = s.flat ? 'miter' : 'round';
    g.setLineDash(s.dash ? s.dash.split(' ').map(Number) : []);
    g.stroke(path);
  }
}

interface MarkPlace {
  readonly x: number;
  readonly y: number;
  readonly size?: number;
  readonly angle?: number;
}

/** Draws a mark centred on a point, `size` wide, turned by an angle in radians. */
export function paintMark(g: Pen, name: MarkName, { x, y, size = 16, angle = 0 }: MarkPlace): void {
  g.save();
  g.translate(x, y);
  if (angle !== 0) g.rotate(angle);
  g.scale(size / 16, size / 16);
  g.translate(-8, -8);
  const alpha = g.globalAlpha;
  for (const s of MARKS[name] as readonly Shape[]) {
    g.globalAlpha = alpha;
    paintShape(g, s);
  }
  g.restore();
}
