import uPlot from 'uplot';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { diamond, font, LOGARITHMIC, write } from './drawing.ts';
import { axisMicros } from './micros.ts';
import type { Ink } from './Plot.tsx';
import type { Latency } from './latencies.ts';
import { MODE_LINES } from '../modeLines.ts';

type Mode = Latency['mode'];

/** The numbers of Services at which the lines have points. */
export const STOPS = [1, 10, 100, 1000, 2000, 5000, 10_000, 20_000, 30_000] as const;

/** Latencies of all modes by number of Services. */
export type Growth = Readonly<Record<number, readonly Latency[]>>;

const X_TICKS = [1, 10, 100, 1000, 10_000];
const Y_TICKS = [50, 100, 200, 300, 500];
/** Least distance of two labels at the end of their lines. */
const APART = 14;

function modesOf(g: Growth): readonly Mode[] {
  return Object.values(g)[0]?.map((m) => m.mode) ?? [];
}

/** The median of each mode by number of Services. */
export function growthData(g: Growth): uPlot.AlignedData {
  const lines = modesOf(g).map((_, i) => STOPS.map((n) => g[n]![i]!.p50));
  return [[...STOPS], ...lines] as uPlot.AlignedData;
}

function labels(u: uPlot, ink: Ink, modes: readonly Mode[]): void {
  const px = devicePixelRatio;
  const ends = modes
    .map((mode, i) => {
      const value = u.data[i + 1]!.at(-1) ?? 1;
      return { mode, y: u.valToPos(value, 'y', true) };
    })
    .sort((a, b) => a.y - b.y);
  const x = u.bbox.left + u.bbox.width + 8 * px;
  let last = -Infinity;
  for (const e of ends) {
    last = Math.max(e.y, last + APART * px);
    write(u, e.mode, x, { y: last, how: { colour: ink('--ink-1'), weight: 600, px: 12.5 } });
  }
}

function figures(u: uPlot, ink: Ink, g: Growth): void {
  for (const n of STOPS) {
    for (const m of g[n] ?? []) {
      const f = m.figures.find((x) => x.share === 0.5);
      if (!f) continue;
      const at = { x: u.valToPos(n, 'x', true), y: u.valToPos(f.us, 'y', true) };
      diamond(u, ink, at, MODE_LINES[m.mode].colour);
    }
  }
}

/** A line at the chosen number of Services, with the number at its head. */
function cursor(u: uPlot, ink: Ink, services: number): void {
  const { ctx } = u;
  const px = devicePixelRatio;
  const x = u.valToPos(services, 'x', true);
  const { top, height, left, width } = u.bbox;
  ctx.strokeStyle = ink('--ink-1');
  ctx.lineWidth = 1.5 * px;
  ctx.setLineDash([]);
  ctx.beginPath();
  ctx.moveTo(x, top);
  ctx.lineTo(x, top + height);
  ctx.stroke();
  const text = `N = ${formatNumber(services)}`;
  ctx.font = font(12 * px, 700);
  const wide = ctx.measureText(text).width + 16 * px;
  const at = Math.min(Math.max(x, left + wide / 2), left + width - wide / 2);
  ctx.fillStyle = ink('--ink-1');
  ctx.beginPath();
  ctx.roundRect(at - wide / 2, top - 20 * px, wide, 20 * px, 5 * px);
  ctx.fill();
  write(u, text, at, {
    y: top - 9.5 * px,
    how: { colour: ink('--panel'), weight: 700, align: 'center' },
  });
}

/** The chart of the median against the number of Services, both axes logarithmic. */
export function growthOptions(
  ink: Ink,
  g: Growth,
  services: number,
): Omit<uPlot.Options, 'width' | 'height'> {
  const modes = modesOf(g);
  const grid = { stroke: ink('--line-1'), width: 1 };
  const axis = { stroke: ink('--ink-3'), font: font(11.5), ticks: { show: false } };
  return {
    padding: [22, 76, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { time: false, distr: LOGARITHMIC, range: [1, 30_000] },
      y: { distr: LOGARITHMIC, range: (_, min, max) => [(min || 10) * 0.6, (max || 1000) * 1.25] },
    },
    axes: [
      {
        ...axis,
        size: 22,
        gap: 4,
        grid: { show: false },
        splits: () => X_TICKS,
        filter: (_, splits) => splits,
        values: (_, splits) => splits.map(formatNumber),
      },
      {
        ...axis,
        size: 44,
        gap: 6,
        grid,
        splits: (u) => Y_TICKS.filter((y) => y > u.scales['y']!.min! && y < u.scales['y']!.max!),
        filter: (_, splits) => splits,
        values: (_, splits) => splits.map(axisMicros),
      },
    ],
    series: [
      {},
      ...modes.map((mode): uPlot.Series => ({
        stroke: ink(MODE_LINES[mode].colour),
        width: 2.5,
        dash: [...MODE_LINES[mode].dash],
        points: { show: false },
      })),
    ],
    hooks: {
      draw: [
        (u) => {
          labels(u, ink, modes);
          cursor(u, ink, services);
          figures(u, ink, g);
        },
      ],
    },
  };
}
