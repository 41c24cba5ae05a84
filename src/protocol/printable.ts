/** Characters that move a terminal's cursor, change its modes or change the direction of a line. */
// oxlint-disable-next-line no-control-regex -- finds control characters
const CONTROL = /[\0-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\p{Bidi_Control}]/gu;

const escaped = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Spells out control characters, so that a user's text cannot erase or reorder the text around it: `^[`, `\u202e`. */
export function printable(text: string): string {
  return text
    .replaceAll('\r\n', '\n')
    .replace(CONTROL, (char) =>
      char < ' ' ? `^${String.fromCharCode(char.charCodeAt(0) + 64)}` : escaped(char),
    );
}

/** Returns indented JSON in which every control character is an escape. */
export function printableJson(value: unknown): string {
  return JSON.stringify(value, null, 2).replace(CONTROL, escaped);
}
