import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { fromBytes, toBytes } from '../../../../engine/go/bytes.ts';
import { base64Encode, base64Text } from '../../../../engine/go/base64.ts';
import type { Functions } from '../../../../engine/go/template/templateValues.ts';
import { takes } from '../../../../engine/go/template/templateValues.ts';

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Returns the position of the first error in base64 without line ends, or -1. */
function base64Mistake(text: string): number {
  const end = /^[A-Za-z\d+/]*/.exec(text)![0].length;
  const count = end % 4;
  if (end === text.length) return count === 0 ? -1 : end - count;
  if (text[end] !== '=' || count < 2) return end;
  if (count === 2 && text[end + 1] !== '=') return end + 1 === text.length ? text.length : end;
  return end + 4 - count < text.length ? end + 4 - count : -1;
}

/** For invalid input the result is the text of the error. */
function fromBase64(given: string): string {
  const text = given.replace(/[\r\n]/g, '');
  const at = base64Mistake(text);
  if (at < 0) return base64Text(text);
  const place = [...given.matchAll(/[^\r\n]/g)][at]?.index ?? given.length;
  return `illegal base64 data at input byte ${place}`;
}

const bitsOf = (numbers: Iterable<number>, width: number): string =>
  Array.from(numbers, (n) => n.toString(2).padStart(width, '0')).join('');

function toBase32(text: string): string {
  const groups = bitsOf(toBytes(text), 8).match(/.{1,5}/g) ?? [];
  const digits = groups.map((bits) => BASE32[parseInt(bits.padEnd(5, '0'), 2)]).join('');
  return digits.padEnd(Math.ceil(digits.length / 8) * 8, '=');
}

function fromBase32(given: string): string {
  const text = given.replace(/[\r\n]/g, '');
  const [digits] = /^[A-Z2-7]*/.exec(text)!;
  const isPadded = text.length % 8 === 0 && /^(?:|=|={3,4}|={6})$/.test(text.slice(digits.length));
  const at = digits === text ? text.length - (text.length % 8) : digits.length;
  if (!isPadded) return `illegal base32 data at input byte ${at}`;
  const bytes =
    bitsOf(
      Array.from(digits, (c) => BASE32.indexOf(c)),
      5,
    ).match(/.{8}/g) ?? [];
  return fromBytes(bytes.map((bits) => parseInt(bits, 2)));
}

function adler32(text: string): string {
  let [low, high] = [1, 0];
  for (const byte of toBytes(text)) high = (high + (low = (low + byte) % 65_521)) % 65_521;
  return String(high * 0x1_0000 + low);
}

const digest = (hash: (bytes: Uint8Array) => Uint8Array) =>
  takes('string', (text: string) => bytesToHex(hash(toBytes(text))));

/** Encodings and checksums. */
export const ENCODING_FUNCTIONS: Functions = {
  b64enc: takes('string', base64Encode),
  b64dec: takes('string', fromBase64),
  b32enc: takes('string', toBase32),
  b32dec: takes('string', fromBase32),
  sha1sum: digest(sha1),
  sha256sum: digest(sha256),
  sha512sum: digest(sha512),
  adler32sum: takes('string', adler32),
};
