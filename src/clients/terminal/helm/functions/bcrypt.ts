// Models: Provos and Mazières, "A Future-Adaptable Password Scheme" (1999)

import { toBytes } from '../../../../engine/go/bytes.ts';
import { base64Bytes } from '../../../../engine/go/base64.ts';

const COST = 10;
const SUBKEYS = 18;
const WORDS = SUBKEYS + 4 * 256;
const USUAL = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const OWN = `./${USUAL.slice(0, 62)}`;

/** Blowfish begins with the fraction of π, here by Machin's formula. */
function wordsOfPi(): Int32Array {
  const bits = BigInt(WORDS * 32 + 64);
  const arcCotangent = (x: bigint): bigint => {
    let sum = 0n;
    for (let [power, n] = [(1n << bits) / x, 1n]; power !== 0n; power /= -x * x, n += 2n)
      sum += power / n;
    return sum;
  };
  const digits = (16n * arcCotangent(5n) - 4n * arcCotangent(239n)).toString(16).slice(1);
  return Int32Array.from({ length: WORDS }, (_, i) => parseInt(digits.slice(i * 8, i * 8 + 8), 16));
}

/** Returns words of bytes that repeat as often as needed. */
const wordsOf = (bytes: Uint8Array, length: number): Int32Array =>
  Int32Array.from({ length }, (_, i) =>
    [0, 1, 2, 3].reduce((word, k) => (word << 8) | bytes[(i * 4 + k) % bytes.length]!, 0),
  );

/** Encrypts the two words at `at` in place. */
function encrypt(state: Int32Array, block: Int32Array, at: number): void {
  let left = block[at]!;
  let right = block[at + 1]!;
  for (let round = 0; round < 16; round++) {
    const x = left ^ state[round]!;
    const mixed =
      (state[SUBKEYS + (x >>> 24)]! + state[SUBKEYS + 256 + ((x >> 16) & 255)]!) ^
      state[SUBKEYS + 512 + ((x >> 8) & 255)]!;
    left = right ^ (mixed + state[SUBKEYS + 768 + (x & 255)]!);
    right = x;
  }
  block[at] = right ^ state[17]!;
  block[at + 1] = left ^ state[16]!;
}

function expand(state: Int32Array, key: Int32Array, salt?: Int32Array): void {
  key.forEach((word, i) => (state[i]! ^= word));
  const block = new Int32Array(2);
  for (let i = 0; i < WORDS; i += 2) {
    if (salt) for (const k of [0, 1]) block[k]! ^= salt[(i + k) % 4]!;
    encrypt(state, block, 0);
    state[i] = block[0]!;
    state[i + 1] = block[1]!;
  }
}

const encoded = (bytes: Uint8Array): string =>
  base64Bytes(bytes).replace(/./g, (c) => OWN[USUAL.indexOf(c)] ?? '');

/** Returns the hash of a password with a salt of 16 bytes. */
export function bcrypt(password: string, salt: Uint8Array): string {
  const state = wordsOfPi();
  const [key, saltWords] = [wordsOf(toBytes(`${password}\0`), SUBKEYS), wordsOf(salt, SUBKEYS)];
  expand(state, key, saltWords);
  for (let i = 0; i < 2 ** COST; i++) {
    expand(state, key);
    expand(state, saltWords);
  }
  const text = wordsOf(toBytes('OrpheanBeholderScryDoubt'), 6);
  for (let i = 0; i < 64 * 3; i++) encrypt(state, text, (i % 3) * 2);
  const hash = Uint8Array.from({ length: 23 }, (_, i) => text[i >> 2]! >> (24 - 8 * (i % 4)));
  return `$2a$${COST}$${encoded(salt)}${encoded(hash)}`;
}
