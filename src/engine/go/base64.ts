import { fromBytes, toBytes } from './bytes.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

function encode(b: ArrayLike<number>): string {
  let out = '';
  for (let i = 0; i < b.length; i += 3) {
    const n = (b[i]! << 16) | ((b[i + 1] ?? 0) << 8) | (b[i + 2] ?? 0);
    out += ALPHABET[n >> 18]! + ALPHABET[(n >> 12) & 63]!;
    out += i + 1 < b.length ? ALPHABET[(n >> 6) & 63]! : '=';
    out += i + 2 < b.length ? ALPHABET[n & 63]! : '=';
  }
  return out;
}

/** Base64 of a text's UTF-8. */
export function base64Encode(text: string): string {
  return encode(toBytes(text));
}

/** Returns the decoded length of base64 in bytes. */
export function base64Length(text: string): number {
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0;
  return (text.length / 4) * 3 - padding;
}

/** Decodes base64 to one character per byte. */
export function base64Decode(text: string): string {
  let out = '';
  let bits = 0;
  let n = 0;
  for (const ch of text) {
    const v = ALPHABET.indexOf(ch);
    if (v < 0) continue;
    n = ((n << 6) | v) & 0xffffff;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    out += String.fromCharCode((n >> bits) & 255);
  }
  return out;
}

/** The inverse of `base64Encode`. */
export function base64Text(encoded: string): string {
  return fromBytes(Uint8Array.from(base64Decode(encoded), (c) => c.charCodeAt(0)));
}

/** Returns valid base64 as it is after decoding and encoding, which clears the unused bits at its end. */
export function canonicalBase64(text: string): string {
  if (!text.endsWith('=')) return text;
  const last = Array.from(base64Decode(text.slice(-4)), (c) => c.charCodeAt(0));
  return text.slice(0, -4) + encode(last);
}

/** Base64 of bytes. */
export function base64Bytes(bytes: Uint8Array): string {
  return encode(bytes);
}

/** Returns the position at which Go's decoder refuses a text, or undefined. It skips line ends. */
export function base64ErrorAt(text: string): number | undefined {
  const end = text.search(/[^A-Za-z\d+/\r\n]|$/);
  const rest = text.slice(end).replace(/[\r\n]/g, '');
  const open = text.slice(0, end).replace(/[\r\n]/g, '').length % 4;
  const padding = ['', undefined, '==', '='][open];
  if (rest === padding) return undefined;
  if (rest === '') return end - open;
  return padding && rest[0] === '=' ? end + (rest.startsWith(padding) ? padding.length : 1) : end;
}
