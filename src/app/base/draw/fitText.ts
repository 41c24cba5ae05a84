import { podNameEnd, shortPodName } from '../../../protocol/podName.ts';
import { shortName } from '../kit/shortName.ts';
import type { Font } from '../kit/textWidth.ts';
import { textWidth } from '../kit/textWidth.ts';

/** A text shrinks to this share of its size before it is cut. Below it, it looks like another kind of label. */
const SHRINK_MIN = 0.8;

/** A name that is cut in the middle needs a letter, the ellipsis and its end of five. */
const MIDDLE_CUT_MIN = 7;

/** Returns the start of a text and an ellipsis that together fit a width. */
function cutEnd(text: string, size: number, font: Font, max: number): string {
  // No letter is narrower than a fifth of its size, which bounds the work for a very long text.
  const letters = Array.from(text).slice(0, Math.max(1, (5 * max) / size));
  while (letters.length > 1 && textWidth(`${letters.join('')}…`, size, font) > max) letters.pop();
  return `${letters.join('')}…`;
}

/** Returns a text and a size that fit a width: smaller, and then cut at its end. */
export function fitText(
  text: string,
  size: number,
  font: Font,
  max: number,
): readonly [text: string, size: number] {
  const share = max / textWidth(text, size, font);
  if (share < SHRINK_MIN) return [cutEnd(text, size * SHRINK_MIN, font, max), size * SHRINK_MIN];
  return [text, share < 1 ? size * share : size];
}

/** Returns the SVG attributes that enlarge a text at `x` to `least`. Above the size that is `fitting`, its letters become narrower. */
export function legible(x: number, size: number, fitting: number, least: number) {
  if (size >= least || fitting >= least) return { x, fontSize: Math.max(size, least) };
  const fontSize = Math.max(size, Math.min(least, fitting / SHRINK_MIN));
  const share = Math.max(SHRINK_MIN, fitting / fontSize);
  return { x: x / share, fontSize, transform: `scale(${share} 1)` };
}

/** Shortens a name in the middle until it fits a width, because names often differ only in their ends. */
export function fitName(name: string, size: number, max: number): string {
  for (let most = name.length; most >= Math.min(name.length, MIDDLE_CUT_MIN); most--) {
    if (textWidth(shortName(name, most), size) <= max) return shortName(name, most);
  }
  return cutEnd(name, size, 'bold', max);
}

/** Returns a Pod's short name as its workload's part and the rest. The first is cut, so the random end stays. */
export function fitPodName(
  { name, workload }: Readonly<Record<'name' | 'workload', string>>,
  size: number,
  max: number,
): readonly [stem: string, end: string] {
  const end = podNameEnd(name, workload);
  const short = shortPodName(name, workload);
  if (workload !== '' && name.startsWith(`${workload}-`) && textWidth(short, size) <= max)
    return [workload, short.slice(workload.length)];
  if (end === '') return [fitName(name, size, max), ''];
  return [cutEnd(workload, size, 'bold', max - textWidth(end.slice(1), size)).slice(0, -1), end];
}

/** Breaks a sentence between its words into lines that fit a width. */
export function wrapText(text: string, size: number, max: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ').filter(Boolean)) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && textWidth(longer, size) <= max) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Breaks a message into at most `count` lines of `length` letters. The last ends with `…` if more follows. */
export function messageLines(message: string, length: number, count: number): readonly string[] {
  const lines: string[] = [];
  let rest = message.replaceAll(/\s+/g, ' ');
  while (rest.length > length && lines.length < count - 1) {
    const space = rest.lastIndexOf(' ', length);
    // A long word is broken, rather than leaving half of a line empty.
    const end = space > length / 2 ? space : length;
    lines.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return [...lines, rest.length > length ? `${rest.slice(0, length - 2)}…` : rest];
}
