// Draws usage, an autoscaler's metric and the count of folded Pods.
import { area, curveLinear, curveStepAfter, curveStepBefore, line } from 'd3-shape';
import type { Point, Rect } from '../../../../../base/kit/geometry.ts';
import { overlaps, rectAt } from '../../../../../base/kit/geometry.ts';
import type { Curve } from '../rows/Row.ts';
import { touches } from '../rows/spans.ts';
import { say } from '../words.ts';
import type { Ink } from './Ink.ts';
import { labelAt, LINE_HEIGHT } from './Ink.ts';
import type { Plot } from './Plot.ts';
import { keptInside, lettering, writeFirst, xOf } from './Plot.ts';

const SHAPES = { before: curveStepBefore, after: curveStepAfter, linear: curveLinear };

type Sample = [x: number, value: number];

/** Returns the samples over the axis, with one at each end that the curve crosses. */
function visibleSamples(plot: Plot, { at, holds }: Curve, values: readonly number[]): Sample[] {
  const crossing = (time: number): Sample[] => {
    const index = at.findLastIndex((each) => each <= time);
    const [before, after] = [values[index], values[index + 1]];
    if (before === undefined || (after === undefined && holds !== 'after')) return [];
    const share = holds === 'before' ? 1 : (time - at[index]!) / (at[index + 1]! - at[index]!);
    return [[xOf(plot, time), holds === 'after' ? before : before + (after! - before) * share]];
  };
  const samples = crossing(plot.from);
  values.forEach((value, index) => {
    const isFlat = value === values[index - 1] && value === values[index + 1];
    if (!isFlat && at[index]! > plot.from && at[index]! <= plot.until)
      samples.push([xOf(plot, at[index]!), value]);
  });
  return [...samples, ...crossing(plot.until)];
}

const peakOf = (samples: readonly Sample[]): Sample =>
  samples.reduce((best, each) => (each[1] > best[1] ? each : best), [0, 0]);

function drawLevels(
  ink: Ink,
  plot: Plot,
  { levels, capped = [] }: Curve,
  yOf: (value: number) => number,
): void {
  const height = plot.type * LINE_HEIGHT + 1;
  let free = -Infinity;
  for (const { value, label: text, isLimit } of levels) {
    const y = yOf(value);
    ink.draw(isLimit ? 'line' : 'level', `M${plot.left} ${y}H${plot.right}`);
    for (const { from, until = Infinity } of capped.filter(
      (span) => isLimit && touches(span, plot),
    ))
      ink.draw('capped', `M${xOf(plot, from)} ${y}H${xOf(plot, until)}`);
    const letters = isLimit ? lettering(plot, 'ink-1', 'bold') : lettering(plot, 'ink-2');
    const isInside = plot.medium === 'phone';
    const middle = Math.max(free, isInside ? y - height / 2 - 1 : y);
    const label = labelAt(
      text,
      [plot.right + (isInside ? 0 : 10), middle],
      letters,
      isInside ? 1 : 0,
    );
    if (isInside) ink.box('plate', label, 3);
    ink.write(label);
    free = middle + height;
  }
}

/** Returns whether a line of steps passes through the letters of a label. */
function crosses(steps: readonly Point[], label: Rect): boolean {
  const first = Math.max(
    0,
    steps.findLastIndex(([x]) => x < label.x - 2),
  );
  const heights = steps
    .slice(first)
    .filter(([x]) => x <= label.x + label.w + 2)
    .map(([, y]) => y);
  return heights.some((y) => y > label.y + 2) && heights.some((y) => y < label.y + label.h - 2);
}

/** Writes the count at both ends of a folded row, as a bare number where an edge leaves no more room. */
function labelCounts(
  ink: Ink,
  plot: Plot,
  curve: Curve,
  { ends, edges }: { ends: readonly { count: number; y: number }[]; edges: readonly Point[][] },
): void {
  for (const [align, { count, y: level }] of ends.entries()) {
    if (count === 0 && !(align && curve.wanted?.at(-1))) continue;
    // The label stands inside the area, or on top of one that is too low for it.
    const y = (ink.bottom - level > plot.type * 1.2 ? ink.bottom : level) - plot.type * 0.65;
    const labels = [curve.describePeak(count, 0), String(count)].map((text) =>
      labelAt(text, [align ? plot.right - 8 : plot.left + 8, y], lettering(plot), align),
    );
    const clear = labels.find((each) => !edges.some((edge) => crosses(edge, each)));
    const label = clear ?? labels[0]!;
    if (ink.labels.some((other) => overlaps(other, label))) continue;
    if (!clear) ink.box('plate', label, 3);
    ink.write(label);
  }
}

/** Labels a peak. A label above the row would seem to name a higher level, so a low peak keeps it close. */
function labelPeak(
  ink: Ink,
  plot: Plot,
  text: string,
  { peak: [x, y], levels, above }: { peak: Point; levels: readonly number[]; above: number },
): void {
  const letters = lettering(plot, 'ink-2');
  const offset = plot.type * 0.65;
  const isClear = (label: Rect): boolean =>
    label.x + label.w < plot.right &&
    levels.every((level) => level < label.y + 2 || level > label.y + label.h - 2) &&
    !ink.labels.some((other) => overlaps(other, label));
  const close = labelAt(text, [x + 8, y - offset], letters);
  if (levels.some((level) => level < y - offset) && isClear(close)) return ink.write(close);
  writeFirst(ink, plot, [
    labelAt(text, [x - 8, above], letters, 1),
    labelAt(text, [x + 8, above], letters),
    labelAt(text, [x + plot.type * 4.5, above], letters),
  ]);
}

/** Draws a curve with its levels. Returns a function that labels its peak, if room is left by then. */
export function drawCurve(ink: Ink, plot: Plot, curve: Curve): () => void {
  const isCount = curve.look === 'count';
  const half = Math.round(plot.type * (isCount ? 1.2 + plot.ease * 0.8 : 1.6 + plot.ease * 1.6));
  const samples = visibleSamples(plot, curve, curve.values);
  const wanted = visibleSamples(plot, curve, curve.wanted ?? []);
  const [peak, wantedPeak] = [peakOf(samples), peakOf(wanted)];
  const needed = Math.max(1, curve.top ?? 0, peak[1], ...curve.levels.map(({ value }) => value));
  const top = Math.max(needed, wantedPeak[1]);
  const yOf = (value: number) => Math.round((half - 2 * half * (value / top)) * 4) / 4;
  const fill = area()
    .curve(SHAPES[curve.holds])
    .y0(half)
    .y1((sample) => yOf(sample[1]));
  const edge = line()
    .curve(SHAPES[curve.holds])
    .y((sample) => yOf(sample[1]));
  ink.body(rectAt(plot.left, -half, plot.right - plot.left, 2 * half));
  ink.draw('divider', `M${plot.left} ${half}H${plot.right}`);
  ink.draw('unready', fill(wanted) ?? '');
  ink.draw('unreadyEdge', edge(wanted) ?? '');
  ink.draw(isCount ? 'ready' : 'plain', fill(samples) ?? '');
  ink.draw(isCount ? 'readyEdge' : 'curve', edge(samples) ?? '');
  drawLevels(ink, plot, curve, yOf);
  return () => {
    if (isCount) {
      const counts = [samples[0]?.[0] === plot.left ? samples[0][1] : 0, samples.at(-1)?.[1] ?? 0];
      return labelCounts(ink, plot, curve, {
        ends: counts.map((count) => ({ count, y: yOf(count) })),
        edges: [samples, wanted].map((steps) => steps.map(([x, value]): Point => [x, yOf(value)])),
      });
    }
    const above = -half - 4 - plot.type * 0.65;
    const isWanted = wantedPeak[1] > peak[1];
    const isAtLimit = curve.levels.some(({ value, isLimit }) => isLimit && peak[1] > value * 0.97);
    const capped = curve.capped?.find((span) => touches(span, plot));
    if (capped) {
      const text = [
        say('curve.throttled'),
        ...(isWanted ? [curve.describePeak(peak[1], wantedPeak[1])] : []),
      ].join(', ');
      const texts = isAtLimit ? [text] : [say('curve.bursts'), text];
      const place = [xOf(plot, capped.from) + 8, above] as const;
      writeFirst(
        ink,
        plot,
        texts.map((each) =>
          keptInside(plot, labelAt(each, place, lettering(plot, 'wait', 'bold'))),
        ),
      );
    } else if (peak[1] > 0 && !isAtLimit) {
      labelPeak(ink, plot, curve.describePeak(peak[1], 0), {
        peak: [peak[0], yOf(peak[1])],
        levels: curve.levels.map(({ value }) => yOf(value)),
        above,
      });
    }
  };
}
