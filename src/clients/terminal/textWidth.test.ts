import { expect, test } from 'vitest';
import { textWidth, UNICODE_WIDTHS } from './textWidth.ts';

/** What xterm counts for a text, as its UnicodeService does. */
function counted(text: string): number {
  let [sum, before] = [0, 0];
  for (const c of text) {
    const now = UNICODE_WIDTHS.charProperties(c.codePointAt(0)!, before);
    sum += ((now >> 1) & 3) - (now & 1 ? (before >> 1) & 3 : 0);
    before = now;
  }
  return sum;
}

test('[KC19] the line editor and the terminal count the same columns', () => {
  const widths = { 'kubectl get': 11, '한글 a': 6, '🚀🚀🚀': 6, é: 1, 'e\u0301x': 2, 漢: 2 };
  for (const [text, width] of Object.entries(widths)) {
    expect([text, textWidth(text), counted(text)]).toEqual([text, width, width]);
  }
});
