import uPlot from 'uplot';
import { densityOf, logGrid } from './density.ts';
import { diamond, font, LOGARITHMIC, write } from './drawing.ts';
import { axisMicros, micros } from './micros.ts';
import type { Ink } from './Plot.tsx';
import type { Latency } from './latencies.ts';
import { MODE_LINES } from '../modeLines.ts';

const POINTS = 240;
const TICKS = [10, 20, 50, 100, 200, 500, 1000, 2000, 5000];
/** Factor by which a curve extends beyond its last quantile. */
const TAIL = 1.36;
/** Height of a curve in its row. */
const TALL = 0.8;

function rangeOf(modes: readonly Latency[]): readonly [number, number] {
  const all = modes.flatMap((m) => [...m.quantiles, ...m.figures.map((f) => f.us)]);
  return [Math.max(4, Math.min(...all) * 0.75), Math.max(...all) * 2.1];
}

/** Rows from top to bottom in the order of the modes. */
function rowOf(modes: readonly Latency[], i: number): number {
  return modes.length - 1 - i;
}

/** Returns one curve per mode, each on its own row. */
export function spreadData(modes: readonly Latency[]): uPlot.AlignedData {
  const [from, to] = rangeOf(modes);
  const grid = logGrid(from, to, POINTS);
  const rows = modes.map((m, i) =>
    densityOf(m.quantiles, grid).map((y) => (y === null ? null : rowOf(modes, i) + TALL * y)),
  );
  return [grid as number[], ...rows] as uPlot.AlignedData;
}

/** Width of the widest label at a curve's end. */
const LABEL_PX = 62;

function marks(u: uPlot, ink: Ink, modes: readonly Latency[]): void {
  const { ctx } = u;
  const px = devicePixelRatio;
  modes.forEach((m, i) => {
    const colour = ink(MODE_LINES[m.mode].colour);
    const floor = u.valToPos(rowOf(modes, i), 'y', true);
    const high = u.valToPos(rowOf(modes, i) + TALL, 'y', true);
    ctx.strokeStyle = colour;
    ctx.lineWidth = 2 * px;
    ctx.setLineDash([]);
    [m.p50, m.p90, m.p99].forEach((us, k) => {
      const x = u.valToPos(us, 'x', true);
      ctx.beginPath();
      ctx.moveTo(x, floor);
      ctx.lineTo(x, k === 0 ? high : floor + (high - floor) * 0.4);
      ctx.stroke();
    });
    for (const f of m.figures) diamond(u, ink, { x: u.valToPos(f.us, 'x', true), y: floor });
    const end = Math.max(m.quantiles.at(-1)! * TAIL, ...m.figures.map((f) => f.us));
    const room = ctx.canvas.width - LABEL_PX * px;
    const x = Math.min(u.valToPos(end, 'x', true) + 8 * px, room);
    write(u, `p99 ${micros(m.p99)}`, x, { y: floor - 7 * px, how: { colour: ink('--ink-2') } });
    write(u, m.mode, 4 * px, {
      y: floor - 9 * px,
      how: { colour: ink('--ink-1'), weight: 600, px: 12.5 },
    });
  });
}

/** The chart of response times, one row per mode; assumed curves are dashed. */
export function spreadOptions(
  ink: Ink,
  modes: readonly Latency[],
): Omit<uPlot.Options, 'width' | 'height'> {
  const [from, to] = rangeOf(modes);
  const line = { stroke: ink('--line-1'), width: 1 };
  return {
    padding: [6, 8, 0, 78],
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { time: false, distr: LOGARITHMIC, range: [from, to] },
      y: { range: [-0.08, modes.length - 0.05] },
    },
    axes: [
      {
        stroke: ink('--ink-3'),
        font: font(11.5),
        size: 24,
        gap: 4,
        grid: line,
        ticks: { show: false },
        splits: () => TICKS.filter((x) => x > from && x < to),
        filter: (_, splits) => splits,
        values: (_, splits) => splits.map(axisMicros),
      },
      { show: false },
    ],
    series: [
      {},
      ...modes.map((m, i): uPlot.Series => {
        const colour = ink(MODE_LINES[m.mode].colour);
        return {
          stroke: colour,
          width: 1.75,
          points: { show: false },
          fill: `${colour}33`,
          fillTo: rowOf(modes, i),
          ...(m.basis === 'assumed' ? { dash: [4, 3] } : {}),
        };
      }),
    ],
    hooks: { draw: [(u) => marks(u, ink, modes)] },
  };
}
