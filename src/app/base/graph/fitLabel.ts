import { textWidth } from '../kit/textWidth.ts';
import type { WorkloadLabel } from './workloadLabels.ts';

/** Fewer letters no longer read as a name. */
const LEAST_LETTERS = 4;

/**
 * Returns the longest part of a workload's short name that fits a width, or else the shortest one.
 * An ellipsis replaces the end or the middle, but only where no other workload could be meant.
 */
export function fitShortName(
  { name, short, names }: WorkloadLabel,
  size: number,
  width: number,
): string {
  const isOwn = (start: string, end: string): boolean =>
    /^\w.*\w$/.test(start) &&
    names.every(
      (one) => one === name || one === short || !one.startsWith(start) || !one.endsWith(end),
    );
  const lastWord = /[^-]{0,5}$/.exec(short)![0];
  let text = short;
  // The ellipsis is as wide as two letters.
  for (
    let kept = short.length - 3;
    kept >= LEAST_LETTERS && textWidth(text, size) > width;
    kept--
  ) {
    const startFor = (end: string): string => short.slice(0, Math.max(0, kept - end.length));
    const end = ['', lastWord].find((one) => isOwn(startFor(one), one));
    if (end !== undefined) text = `${startFor(end)}…${end}`;
  }
  return text;
}

/** Returns a workload's name, shortened only if it is too wide. */
export function fitLabel(label: WorkloadLabel, size: number, width: number): string {
  return textWidth(label.name, size) <= width ? label.name : fitShortName(label, size, width);
}
