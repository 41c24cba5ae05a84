import { shortName } from '../../../base/kit/shortName.ts';

function emsOf(letter: string): number {
  if (/[ijl.,:· ]/.test(letter)) return 0.28;
  if (/[frtI1/-]/.test(letter)) return 0.42;
  if (/[mwMW…가-힣]/.test(letter)) return 0.88;
  return /[A-Z\d]/.test(letter) ? 0.66 : 0.58;
}

/** Estimates the width of a text without a DOM. */
export function textWidth(text: string, size = 18, mono = false): number {
  return size * (mono ? text.length / 2 : text.split('').reduce((sum, c) => sum + emsOf(c), 0));
}

/** Shortens a name in the middle until it fits a width. */
export function fitName(name: string, width: number, size = 18): string {
  let most = name.length;
  while (most > 7 && textWidth(shortName(name, most), size) > width) most--;
  const short = shortName(name, most);
  if (textWidth(short, size) <= width) return short;
  most = Math.min(most, name.length - 1);
  while (most > 1 && textWidth(`${name.slice(0, most)}…`, size) > width) most--;
  return `${name.slice(0, most)}…`;
}

/** Returns a name in one line, or in two that break at the hyphen nearest to its middle. */
export function nameLines(name: string, width: number, size: number): readonly string[] {
  const offCentre = (at: number): number => Math.abs(at - name.length / 2);
  const [at] = [...name.matchAll(/-/g)]
    .map((hyphen) => hyphen.index + 1)
    .sort((a, b) => offCentre(a) - offCentre(b));
  const isOne = at === undefined || textWidth(name, size) <= width;
  const lines = isOne ? [name] : [name.slice(0, at), name.slice(at)];
  return lines.map((line) => fitName(line, width, size));
}
