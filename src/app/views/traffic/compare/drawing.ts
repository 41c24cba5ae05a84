import type uPlot from 'uplot';
import type { Ink } from './Plot.tsx';

/** Both axes count in powers of ten. */
// oxlint-disable-next-line typescript/no-unsafe-enum-assignment -- its enum exists in types only
export const LOGARITHMIC = 3 as uPlot.Scale.Distr;

const FONT = '"Kubarium Sans", "Pretendard Variable", Pretendard, system-ui, sans-serif';

/** Returns a canvas font; the size is in CSS pixels. */
export function font(px: number, weight = 400): string {
  return `${weight} ${px}px ${FONT}`;
}

/** A measured figure: a hollow diamond. */
export function diamond(
  u: uPlot,
  ink: Ink,
  { x, y }: { x: number; y: number },
  colour = '--ink-1',
): void {
  const { ctx } = u;
  const r = 4.5 * devicePixelRatio;
  ctx.beginPath();
  ctx.moveTo(x, y - r);
  ctx.lineTo(x + r, y);
  ctx.lineTo(x, y + r);
  ctx.lineTo(x - r, y);
  ctx.closePath();
  ctx.fillStyle = ink('--panel');
  ctx.fill();
  ctx.strokeStyle = ink(colour);
  ctx.lineWidth = 1.5 * devicePixelRatio;
  ctx.setLineDash([]);
  ctx.stroke();
}

interface WriteInput {
  readonly y: number;
  readonly how: {
    readonly colour: string;
    readonly px?: number;
    readonly weight?: number;
    readonly align?: CanvasTextAlign;
  };
}

/** Text on a canvas whose sizes are device pixels. */
export function write(u: uPlot, text: string, x: number, { y, how }: WriteInput): void {
  const { ctx } = u;
  ctx.font = font((how.px ?? 12) * devicePixelRatio, how.weight);
  ctx.fillStyle = how.colour;
  ctx.textAlign = how.align ?? 'left';
  ctx.textBaseline = 'middle';
  ctx.fillText(text, x, y);
}
