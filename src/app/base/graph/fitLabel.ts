import { textWidth } from '../kit/textWidth.ts';
import type { WorkloadLabel } from './WorkloadLabel.ts';

/** Fewer letters no longer read as a name. */
const LEAST_LETTERS = 4;

/** The shorter texts of labels with their widths, kept because an arrangement tries many sizes. */
const known = new WeakMap<WorkloadLabel, readonly (readonly [text: string, ems: number])[]>();

/** Replaces ever more of a short name's end or middle by an ellipsis, where no other workload could be meant. */
function shorterTexts({ name, short, names }: WorkloadLabel): string[] {
  const others = names.filter((one) => one !== name && one !== short);
  const lastWord = /[^-]{0,5}$/.exec(short)![0];
  // An end without vowels is a number, an abbreviation or random, and says more than the middle.
  const ends = /[aeiouy]/.test(lastWord) ? ['', lastWord] : [lastWord, ''];
  const texts: string[] = [];
  // The ellipsis is as wide as two letters.
  for (let kept = short.length - 3; kept >= LEAST_LETTERS; kept--) {
    const startFor = (end: string): string =>
      short.slice(0, Math.max(0, kept - end.length)).replace(/-$/, '');
    const end = ends.find((tail) => {
      const start = startFor(tail);
      return start.length > 2 && !others.some((one) => one.startsWith(start) && one.endsWith(tail));
    });
    if (end !== undefined) texts.push(`${startFor(end)}…${end}`);
  }
  return texts;
}

/** Returns as much of a workload's short name as fits a width, or else the least that tells it from the others. */
export function fitShortName(label: WorkloadLabel, size: number, width: number): string {
  if (textWidth(label.short, size) <= width) return label.short;
  const texts =
    known.get(label) ?? shorterTexts(label).map((text) => [text, textWidth(text, 1)] as const);
  known.set(label, texts);
  return (texts.find(([, ems]) => ems * size <= width) ?? texts.at(-1))?.[0] ?? label.short;
}

/** Returns a workload's name, shortened only if it is too wide. */
export function fitLabel(label: WorkloadLabel, size: number, width: number): string {
  return textWidth(label.name, size) <= width ? label.name : fitShortName(label, size, width);
}
