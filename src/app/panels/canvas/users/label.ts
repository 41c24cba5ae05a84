import type { WorkloadLabel } from '../../../base/graph/WorkloadLabel.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';

/** The size of all text on the map with users, in its own units. */
export const TEXT = 13;

/** A text in a box that it is known to fit. */
export interface Label {
  readonly text: string;
  readonly box: Rect;
}

export const widthOf = (text: string): number => Math.ceil(textWidth(text, TEXT));

/** Returns the first text that fits into a width, or ''. No text is ever cut. */
export function firstFitting(texts: readonly string[], width: number): string {
  return texts.find((text) => text !== '' && widthOf(text) <= width) ?? '';
}

/** Returns a name and ever shorter ends of it: `eu-west-1a`, `west-1a`, `1a`. A domain is left out first. */
export function endsOf(name: string): readonly string[] {
  const words = name.split('.')[0]!.split('-');
  return [name, ...words.map((_, i) => words.slice(i).join('-'))];
}

/** Returns a workload's name, and ever shorter ones of whole words that no other workload could be meant by. */
export function shorterNames({ name, short, names }: WorkloadLabel): readonly string[] {
  const others = names.filter((one) => one !== name && one !== short);
  const words = short.split('-');
  const starts = words.slice(1).map((_, i) => words.slice(0, -1 - i).join('-'));
  return [name, short, ...starts.filter((start) => !others.some((one) => one.startsWith(start)))];
}
