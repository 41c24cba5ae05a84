// Texts of lessons, captions and problems have **bold** and `code`, and no other markup.

import { printable } from './printable.ts';

/** A stretch of a text without markup. Its control characters are spelled out. */
export interface Span {
  readonly text: string;
  readonly isCode: boolean;
}

/** Spans that are all bold, or all not. */
export interface Phrase {
  readonly isBold: boolean;
  readonly spans: readonly Span[];
}

/** Unicode reserves these two for a program's own use. They stand for `*` and a backtick in values. */
const ASTERISK = '\uFDD0';
const BACKTICK = '\uFDD1';

/** Returns a value that can be put into a text and is never read as its markup. */
export function literal(value: string): string {
  return value.replaceAll('*', ASTERISK).replaceAll('`', BACKTICK);
}

/** Applies `literal` to the strings among the values of a text. */
export function literals<T extends object | undefined>(values: T): T {
  const entries = Object.entries(values ?? {}).map(([name, value]: [string, unknown]) => [
    name,
    typeof value === 'string' ? literal(value) : value,
  ]);
  return Object.fromEntries(entries) as T;
}

const TOKEN = /(`{2,}|`[^`]+`|\*{2,})/;

function spanOf(text: string, isCode = false): Span {
  return { text: text.replaceAll(ASTERISK, '*').replaceAll(BACKTICK, '`'), isCode };
}

/**
 * Splits a text at its markup. As in Markdown, `**` opens before a character that is no space and
 * closes after one. A mark without its partner stays in the text.
 */
export function parseMarkup(source: string): readonly Phrase[] {
  const text = printable(source);
  const phrases: Phrase[] = [];
  const spans: Span[] = [];
  /** The index of the span with the asterisks that have opened. */
  let opened: number | undefined;
  let end = 0;
  for (const [i, token] of text.split(TOKEN).entries()) {
    const before = text[end - 1] ?? ' ';
    end += token.length;
    if (i % 2 === 0 || token.startsWith('``')) spans.push(spanOf(token));
    else if (token.startsWith('`')) spans.push(spanOf(token.slice(1, -1), true));
    else if (opened !== undefined && /\S/.test(before)) {
      const [opener, ...inner] = spans.splice(opened);
      const bold = [spanOf(opener!.text.slice(2)), ...inner, spanOf(token.slice(2))];
      phrases.push({ isBold: false, spans: spans.splice(0) }, { isBold: true, spans: bold });
      opened = undefined;
    } else {
      if (/\S/.test(text[end] ?? ' ')) opened = spans.length;
      spans.push(spanOf(token));
    }
  }
  return [...phrases, { isBold: false, spans }];
}

/** Returns a text without its markup, for names and titles. */
export function plainText(text: string): string {
  return parseMarkup(text)
    .flatMap((phrase) => phrase.spans.map((span) => span.text))
    .join('');
}
