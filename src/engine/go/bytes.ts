/**
 * Go's strings, files, and pipes hold bytes. Valid UTF-8 is its characters; any other byte B is the
 * lone surrogate U+DC00 + B, as with Python's `surrogateescape`. So binary data passes unchanged.
 */
const ESCAPED = 0xdc00;
const NOT_ASCII = /[\u0080-\uffff]/;
const SMALLEST_OF_LENGTH = [0, 0, 0x80, 0x800, 0x1_0000];

/** Returns the bytes of a text. */
export function toBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length * 3);
  let n = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.codePointAt(i)!;
    if (code < 0x80 || (code >= ESCAPED + 0x80 && code <= ESCAPED + 0xff)) bytes[n++] = code & 0xff;
    else {
      const more = code < 0x800 ? 1 : code < 0x1_0000 ? 2 : 3;
      bytes[n++] = ((0xff80 >> more) & 0xff) | (code >> (6 * more));
      for (let k = more - 1; k >= 0; k--) bytes[n++] = 0x80 | ((code >> (6 * k)) & 0x3f);
      if (more === 3) i++;
    }
  }
  return bytes.subarray(0, n);
}

/** Returns the code point of a UTF-8 sequence, or -1 if it is invalid. */
function decodeAt(bytes: ArrayLike<number>, at: number, length: number): number {
  let code = bytes[at]! & (0xff >> length);
  for (let k = 1; k < length; k++) {
    const next = bytes[at + k] ?? 0;
    if ((next & 0xc0) !== 0x80) return -1;
    code = (code << 6) | (next & 0x3f);
  }
  const isSurrogate = code >= 0xd800 && code <= 0xdfff;
  return code < SMALLEST_OF_LENGTH[length]! || code > 0x10_ffff || isSurrogate ? -1 : code;
}

/** Returns the text of bytes. */
export function fromBytes(bytes: ArrayLike<number>): string {
  let text = '';
  const codes: number[] = [];
  for (let i = 0; i < bytes.length;) {
    const byte = bytes[i]!;
    const length = byte < 0xc0 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
    const code = byte < 0x80 ? byte : length === 1 ? -1 : decodeAt(bytes, i, length);
    i += code < 0 ? 1 : length;
    if (codes.push(code < 0 ? ESCAPED + byte : code) >= 4096) {
      text += String.fromCodePoint(...codes.splice(0));
    }
  }
  return text + String.fromCodePoint(...codes);
}

/** Returns whether the bytes of a text are valid UTF-8. */
export function isUtf8(text: string): boolean {
  return !/[\udc80-\udcff]/u.test(text);
}

/** Returns the number of bytes of a text. */
export function byteLength(text: string): number {
  return NOT_ASCII.test(text) ? toBytes(text).length : text.length;
}

/** Like `slice`, with positions in bytes. */
export function sliceBytes(text: string, start: number, end?: number): string {
  return NOT_ASCII.test(text) ? fromBytes(toBytes(text).slice(start, end)) : text.slice(start, end);
}
