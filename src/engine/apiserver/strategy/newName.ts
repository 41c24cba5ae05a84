import { NAME_ALPHABET } from '../../api/meta/names.ts';
import type { Prng } from '../../sim/Prng.ts';

/** A generated name has at most this many characters before its suffix. */
const PREFIX_MAX = 58;
const SUFFIX = 5;

/**
 * Returns the five random characters at the end of a generated name.
 * Models: apimachinery pkg/util/rand
 */
export function nameSuffix(prng: Prng): string {
  let s = '';
  for (let i = 0; i < SUFFIX; i++) s += NAME_ALPHABET[prng.int(NAME_ALPHABET.length)];
  return s;
}

/** Returns a name out of `generateName`. Models: apiserver pkg/storage/names/generate.go */
export function generatedName(prefix: string, prng: Prng): string {
  return prefix.slice(0, PREFIX_MAX) + nameSuffix(prng);
}

/** Returns a random uid of RFC 4122's version 4. */
export function newUid(prng: Prng): string {
  let word = 0;
  for (let i = 0, digits = 0; i < UID.length; i++) {
    const form = UID[i];
    if (form === '-') continue;
    word = digits++ % 8 === 0 ? prng.u32() | 0 : word << 4;
    const digit = form === 'x' ? word >>> 28 : form === '4' ? 4 : 8 | ((word >>> 28) & 3);
    codes[i] = digit + (digit < 10 ? 48 : 87);
  }
  return String.fromCharCode(...codes);
}

/** `x` is a random hexadecimal digit, `y` one from 8 to b. */
const UID = Array.from('xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx');
const codes = UID.map((c) => c.charCodeAt(0));
