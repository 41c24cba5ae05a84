import { fromBytes, toBytes } from '../../go/bytes.ts';

const LETTERS = 'abefnrtv\\';
const CHARACTERS = '\u0007\b\u001B\f\n\r\t\v\\';

/** Replaces backslash escapes as in C. For `echo`, a 0 may precede the three octal digits. */
export function expandEscapes(text: string, style: 'c' | 'echo' = 'c'): string {
  const pattern =
    style === 'c'
      ? /\\([0-7]{1,3}|x[\da-fA-F]{1,2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5}|[abefnrtv\\"'])/g
      : /\\(0[0-7]{0,3}|x[\da-fA-F]{1,2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5}|[abefnrtv\\])/g;
  let hasBytes = false;
  const result = text.replace(pattern, (_, code: string) => {
    if (/^\D$/.test(code)) return CHARACTERS[LETTERS.indexOf(code)] ?? code;
    if (/^u/i.test(code)) return String.fromCodePoint(parseInt(code.slice(1), 16));
    hasBytes = true;
    return fromBytes([(code[0] === 'x' ? parseInt(code.slice(1), 16) : parseInt(code, 8)) & 255]);
  });
  return hasBytes ? fromBytes(toBytes(result)) : result;
}
