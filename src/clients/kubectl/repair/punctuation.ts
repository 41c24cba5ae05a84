import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import { keyIn } from './outline.ts';

/** A text after one change to its punctuation, with the sentence that offers it. */
interface Punctuated extends TextError {
  readonly text: string;
}

/** Longer lines are data, and are not searched for punctuation. */
export const LINE_MAX = 500;

/** Each place at which a quote may end costs a parse. */
const QUOTE_ENDS_MAX = 8;

const CLOSERS: Readonly<Record<string, string>> = { '"': '"', "'": "'", '[': ']', '{': '}' };

const changed = (code: TextError['code'], text: string, key: string): Punctuated => ({
  code,
  params: { key },
  text,
});

const countIn = (text: string, mark: string): number => text.split(mark).length - 1;

/** Returns the quotes and brackets that a text has without their partners. */
function unpaired(text: string): readonly string[] {
  const count = (mark: string): number => countIn(text, mark);
  return Object.entries(CLOSERS).flatMap(([opener, closer]) =>
    (opener === closer ? count(opener) % 2 === 1 : count(opener) > count(closer)) ? closer : [],
  );
}

/** Makes a key of the first word of a text that has none. */
export function withKey(text: string): Punctuated | undefined {
  const word = /^[A-Za-z_.ㄱ-ㅣ가-힣][\w./ㄱ-ㅣ가-힣-]*/.exec(text)?.[0];
  if (word === undefined || keyIn(text) !== undefined) return undefined;
  const rest = text.slice(word.length);
  if (/^:[^\s:]/.test(rest)) return changed('spaceAfterColon', `${word}: ${rest.slice(1)}`, word);
  if (!/^(?:[ =;：]|::|$)/.test(rest)) return undefined;
  const value = rest.replace(/^ *(?:[=;：]|::)? */, '');
  return changed('addColon', `${word}: ${value}`.trimEnd(), word);
}

/** Yields the ways to give a key in braces its colon or its space. */
export function* flowKeys(text: string): Generator<Punctuated> {
  for (const { 0: found, 1: key, 2: mark, index } of text.matchAll(
    /[{,] *([\w./-]+)([: ](?=[^\s}])| = |; )/g,
  )) {
    const end = index + found.length;
    const code = mark === ':' ? 'spaceAfterColon' : 'addColon';
    yield changed(code, `${text.slice(0, end - mark!.length)}: ${text.slice(end)}`, key!);
  }
}

/** Returns the first ends of items in brackets at which a quote is open. */
function quoteEnds(value: string, mark: string): readonly number[] {
  const ends: number[] = [];
  for (const { index } of value.matchAll(/,| ?[\]}]/g))
    if (ends.length < QUOTE_ENDS_MAX && countIn(value.slice(0, index), mark) % 2 === 1)
      ends.push(index);
  return ends;
}

/** Yields the ways to close the quotes and brackets of a value, or to put it in quotes. */
export function* closedValues(value: string): Generator<Punctuated> {
  const marks = unpaired(value);
  for (const mark of marks) {
    const isQuote = mark in CLOSERS;
    const ends = isQuote && /^[[{]/.test(value) ? quoteEnds(value, mark) : [value.search(/,?$/)];
    for (const end of ends) {
      const before = value.slice(0, end);
      const isOtherQuote = isQuote && /["']$/.test(before) && marks.length > 1;
      yield changed(
        'close',
        (isOtherQuote ? before.slice(0, -1) : before) + mark + value.slice(end),
        mark,
      );
    }
  }
  if (/^[*@`%]/.test(value) || /^[^"'[{].*: /.test(value))
    yield changed('quote', JSON.stringify(value), value);
}
