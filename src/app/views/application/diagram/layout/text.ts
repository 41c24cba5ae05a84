import type { Change } from '../../../../base/draw/change.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import type { MatchingPart, ObjectPart } from '../../../../base/stores/matchStore.ts';

/** Font size, line height, padding and font of each style. The padding is the room beside the letters. */
const STYLES = {
  title: [16, 19, 0, 'bold'],
  name: [14, 18, 0, 'bold'],
  label: [13, 17, 0, 'bold'],
  strong: [12, 16, 0, 'bold'],
  plain: [12, 16, 0, 'sans'],
  dim: [12, 16, 0, 'sans'],
  code: [12, 16, 0, 'mono'],
  address: [13, 17, 0, 'mono'],
  id: [13, 16, 0, 'mono'],
  // The two parts of a Pod's name, which like all names has 12 px at the least scale.
  stem: [13, 16, 0, 'bold'],
  suffix: [13, 16, 0, 'mono'],
  tag: [12, 22, 14, 'mono'],
  version: [12, 16, 8, 'mono'],
  updated: [12, 16, 8, 'mono'],
  change: [12, 16, 9, 'mono'],
  chip: [0, 18, 21, 'mono'],
  disk: [0, 16, 15, 'mono'],
  lock: [0, 16, 16, 'mono'],
} as const;

type Style = keyof typeof STYLES;
export type Tone = 'red' | 'amber' | 'blue';

/** Returns the font size of a style, px. */
export const fontSizeOf = (style: Style): number => STYLES[style][0];

/** The paddings of the styles that have one, by the names of their custom properties. */
export const ROOMS = Object.fromEntries(
  Object.entries(STYLES).flatMap(([style, [, , room]]) =>
    room > 0 ? [[`room-${style}`, room]] : [],
  ),
);

/** A run of text in one style. The text of a `chip` is its letter. */
export interface Span {
  readonly text: string;
  readonly style: Style;
  readonly tone?: Tone | undefined;
  readonly hue?: number;
  /** The whole name that the text abbreviates. A click copies it. */
  readonly copies?: string;
  /** A Service. The age of its last call is shown in place of `text`, which only keeps the room. */
  readonly ageOf?: string;
  /** The blue mark that is shown in place of `text`. */
  readonly change?: Change;
  /** The value of a manifest that it shows, and the same if that must match the one at the caret. */
  readonly part?: ObjectPart;
  readonly match?: MatchingPart;
}

interface Line {
  readonly spans: readonly Span[];
  readonly w: number;
  readonly h: number;
}

/** Text that is broken into lines. */
export interface Text {
  readonly lines: readonly Line[];
  readonly w: number;
  readonly h: number;
}

export const span = (text: string, style: Style, tone?: Tone): Span => ({ text, style, tone });

/** Returns the spans of a text in which backticks enclose code. */
export function rich(text: string, style: Style): Span[] {
  return text.split('`').map((part, i) => span(part, i % 2 === 1 ? 'code' : style));
}

/** Returns the width of spans. It comes from a table, so that the layout needs no DOM. */
export function widthOf(...spans: readonly Span[]): number {
  let width = 0;
  for (const { text, style } of spans) {
    const [size, , padding, font] = STYLES[style];
    width += textWidth(text, size, font) + padding;
  }
  return Math.ceil(width);
}

/** Where a text may break, from the best place to the worst. */
const BREAKS = [/(?<= )/, /(?<=[-./=:_,])|(?<=[a-z])(?=[A-Z])/, /(?:)/u];

function pieces(s: Span, width: number, level = 0): string[] {
  const isWhole = s.ageOf !== undefined || s.change !== undefined || STYLES[s.style][0] === 0;
  const rule = BREAKS[level];
  if (isWhole || !rule || (level > 0 && widthOf(s) <= width)) return [s.text];
  return s.text.split(rule).flatMap((text) => pieces({ ...s, text }, width, level + 1));
}

function lineOf(spans: readonly Span[]): Line {
  return { spans, w: widthOf(...spans), h: Math.max(...spans.map((s) => STYLES[s.style][1])) };
}

function broken(spans: readonly Span[], width: number): Line[] {
  const whole = lineOf(spans);
  if (whole.w <= width) return [whole];
  const lines: Span[][] = [[]];
  for (const s of spans) {
    let continues = false;
    for (const text of pieces(s, width)) {
      const line = lines.at(-1)!;
      const kept = continues ? line.slice(0, -1) : line;
      const longer = { ...s, text: continues ? line.at(-1)!.text + text : text };
      const fits = widthOf(...kept, { ...longer, text: longer.text.trimEnd() }) <= width;
      if (fits || line.length === 0) lines[lines.length - 1] = [...kept, longer];
      else lines.push([{ ...s, text }]);
      continues = true;
    }
  }
  return lines.map((line) => lineOf([...line.slice(0, -1), trimmed(line.at(-1)!)]));
}

const trimmed = (s: Span): Span => ({ ...s, text: s.text.trimEnd() });

/** Breaks paragraphs into lines of at most `width`. Nothing is left out. */
export function wrap(paragraphs: readonly (readonly Span[])[], width: number): Text {
  const lines = paragraphs
    .map((spans) => spans.filter((s) => s.text !== ''))
    .flatMap((spans) => (spans.length > 0 ? broken(spans, width) : []));
  const h = lines.reduce((sum, line) => sum + line.h, 0);
  return { lines, w: Math.max(0, ...lines.map((line) => line.w)), h };
}
