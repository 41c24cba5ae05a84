const ESCAPES = '\x07a\bb\ff\nn\rr\tt\vv\\\\""\'\'';
const BY_CHARACTER = new Map(ESCAPES.match(/../gs)!.map((pair) => [pair[0]!, pair[1]!]));
const BY_LETTER = new Map([...BY_CHARACTER].map(([character, letter]) => [letter, character]));

/** A byte that is no UTF-8 is held as this code plus its value. */
const RAW_BYTE = 0xdc00;

function escaped(c: string): string {
  const letter = BY_CHARACTER.get(c);
  if (letter) return `\\${letter}`;
  const code = c.codePointAt(0)!;
  const hex = (n: number, digits: number): string => n.toString(16).padStart(digits, '0');
  if (code < 0x80 || code >> 8 === RAW_BYTE >> 8) return `\\x${hex(code & 0xff, 2)}`;
  return code < 0x1_0000 ? `\\u${hex(code, 4)}` : `\\U${hex(code, 8)}`;
}

/** Returns a text as a literal of Go, as `%q` does. Models: strconv.Quote */
export function goQuote(text: string): string {
  return `"${text.replace(/["\\]|[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/gu, escaped)}"`;
}

const ESCAPE = /\\(?:x([\da-fA-F]{2})|([0-3][0-7]{2})|u([\da-fA-F]{4})|U(00[\da-fA-F]{6})|(.))/gs;

/** Returns the value of a literal with its quotes; undefined if it is invalid. Models: strconv.Unquote */
export function goUnquote(literal: string): string | undefined {
  const body = literal.slice(1, -1);
  if (literal[0] === '`') return body.replaceAll('\r', '');
  let isValid = true;
  const text = body.replace(ESCAPE, (_, ...[hex, octal, short, long, letter]: string[]) => {
    if (letter !== undefined) {
      isValid &&= BY_LETTER.has(letter) && letter !== (literal[0] === '"' ? "'" : '"');
      return BY_LETTER.get(letter) ?? '';
    }
    const code = parseInt((hex ?? octal ?? short ?? long)!, octal ? 8 : 16);
    isValid &&= code <= 0x10_ffff;
    const isByte = (hex ?? octal) !== undefined && code >= 0x80;
    return isValid ? String.fromCodePoint(isByte ? RAW_BYTE + code : code) : '';
  });
  return isValid ? text : undefined;
}
