import { colour } from '../../../base/kit/colours.ts';

type Shape = 'square' | 'hollow' | 'small' | 'triangle' | 'crossed' | 'slashed' | 'bar';

/** The dots of `kit/marks.ts` and those for whole nodes, as shape, colour and opacity. */
const GLYPHS = {
  good: ['square', 'ok', 0.55],
  progress: ['hollow', 'api', 1],
  waiting: ['triangle', 'wait-fill', 1],
  failed: ['crossed', 'fail', 1],
  leaving: ['small', 'ink-3', 1],
  finished: ['small', 'line-2', 1],
  unknown: ['hollow', 'line-3', 1],
  off: ['hollow', 'line-3', 1],
  notReady: ['slashed', 'fail', 1],
  cordoned: ['bar', 'ink-2', 1],
  primary: ['square', 'api', 1],
  secondary: ['square', 'line-3', 0.65],
  faded: ['square', 'line-1', 1],
} as const satisfies Record<string, readonly [Shape, string, number]>;

export type Glyph = keyof typeof GLYPHS;

/** A square on a canvas, px. */
export interface Square {
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

function line(g: CanvasRenderingContext2D, { x, y, size }: Square, falls: boolean): void {
  const [near, far] = [size / 5, size - size / 5];
  g.beginPath();
  g.moveTo(x + near, y + (falls ? near : far));
  g.lineTo(x + far, y + (falls ? far : near));
  g.stroke();
}

/** Paints a glyph with plain rectangles where possible: one picture has thousands. */
export function paintGlyph(g: CanvasRenderingContext2D, glyph: Glyph, at: Square): void {
  const [shape, token, opacity] = GLYPHS[glyph];
  const { x, y, size } = at;
  const inset = Math.round(size / 4);
  g.globalAlpha = opacity;
  g.fillStyle = colour(token);
  if (shape === 'square') g.fillRect(x, y, size, size);
  else if (shape === 'small') g.fillRect(x + inset, y + inset, size - 2 * inset, size - 2 * inset);
  else if (shape === 'bar') g.fillRect(x, y + inset, size, size - 2 * inset);
  else if (shape === 'triangle') {
    g.beginPath();
    g.moveTo(x + size / 2, y);
    g.lineTo(x + size, y + size);
    g.lineTo(x, y + size);
    g.fill();
  } else if (shape === 'crossed') {
    g.fillRect(x, y, size, size);
    g.strokeStyle = colour('panel');
    line(g, at, true);
    line(g, at, false);
  } else {
    g.strokeStyle = colour(token);
    g.strokeRect(x + 0.5, y + 0.5, size - 1, size - 1);
    if (shape === 'slashed') line(g, at, false);
  }
}
