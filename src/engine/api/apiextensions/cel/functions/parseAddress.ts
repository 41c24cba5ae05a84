import { CelError } from '../CelError.ts';

/** An IPv4 address has 4 bytes, an IPv6 address 16. */
export type Bytes = readonly number[];

/** Returns Go's error for an invalid address. */
function wrong(whole: string, why: string, at = ''): CelError {
  const place = at === '' ? '' : ` (at ${JSON.stringify(at)})`;
  return new CelError(`ParseAddr(${JSON.stringify(whole)}): ${why}${place}`);
}

/** Models: net/netip parseIPv4Fields */
function parseIPv4(whole: string, text: string): Bytes {
  const out: number[] = [];
  let digits = '';
  for (let i = 0; i < text.length; i++) {
    const c = text[i]!;
    const rest = text.slice(i);
    if (/\d/.test(c)) {
      if (digits === '0') throw wrong(whole, 'IPv4 field has octet with leading zero');
      digits += c;
      if (Number(digits) > 255) throw wrong(whole, 'IPv4 field has value >255');
    } else if (c === '.') {
      if (digits === '' || i === text.length - 1) {
        throw wrong(whole, 'IPv4 field must have at least one digit', rest);
      }
      if (out.length === 3) throw wrong(whole, 'IPv4 address too long');
      out.push(Number(digits));
      digits = '';
    } else throw wrong(whole, 'unexpected character', rest);
  }
  if (out.length < 3) throw wrong(whole, 'IPv4 address too short');
  return [...out, Number(digits)];
}

const GROUP = /^[0-9A-Fa-f]*/;

/** Parser state: the bytes so far, the position of `::`, and the remaining text. */
interface Reading {
  readonly whole: string;
  readonly out: number[];
  gap: number;
  rest: string;
}

/** Reads one group with the colons after it. False when it was the last. */
function readGroup(r: Reading): boolean {
  const { whole, out, rest } = r;
  const digits = GROUP.exec(rest)![0];
  if (digits.length > 4) throw wrong(whole, 'each group must have 4 or less digits', rest);
  if (digits === '') {
    throw wrong(whole, 'each colon-separated field must have at least one digit', rest);
  }
  if (rest[digits.length] === '.') {
    if (r.gap < 0 && out.length !== 12) {
      const why = 'embedded IPv4 address must replace the final 2 fields of the address';
      throw wrong(whole, why, rest);
    }
    if (out.length > 12) {
      const why = 'too many hex fields to fit an embedded IPv4 at the end of the address';
      throw wrong(whole, why, rest);
    }
    out.push(...parseIPv4(whole, rest));
    r.rest = '';
    return false;
  }
  const value = parseInt(digits, 16);
  out.push(value >> 8, value & 255);
  return readColons(r, rest.slice(digits.length));
}

function readColons(r: Reading, rest: string): boolean {
  r.rest = rest;
  if (rest === '') return false;
  if (!rest.startsWith(':')) throw wrong(r.whole, 'unexpected character, want colon', rest);
  if (rest === ':') throw wrong(r.whole, 'colon must be followed by more characters', rest);
  r.rest = rest.slice(1);
  if (!r.rest.startsWith(':')) return true;
  if (r.gap >= 0) throw wrong(r.whole, 'multiple :: in address', r.rest);
  r.gap = r.out.length;
  r.rest = r.rest.slice(1);
  return r.rest !== '';
}

/** Models: net/netip parseIPv6 */
function parseIPv6(whole: string, text: string): Bytes {
  const leads = text.startsWith('::');
  const r: Reading = { whole, out: [], gap: leads ? 0 : -1, rest: text.slice(leads ? 2 : 0) };
  if (r.rest !== '') while (r.out.length < 16 && readGroup(r));
  if (r.rest !== '') throw wrong(whole, 'trailing garbage after address', r.rest);
  const missing = 16 - r.out.length;
  if (missing > 0 && r.gap < 0) throw wrong(whole, 'address string too short');
  if (missing === 0 && r.gap >= 0) {
    throw wrong(whole, 'the :: must expand to at least one field of zeros');
  }
  const zeros = Array.from({ length: missing }, () => 0);
  return missing > 0 ? r.out.toSpliced(r.gap, 0, ...zeros) : r.out;
}

/** Returns an address as Go reads it; a zone is after `%`. */
export function parseAddress(text: string): { readonly bytes: Bytes; readonly zone: string } {
  const first = /[.:%]/.exec(text)?.[0];
  if (first === '.') return { bytes: parseIPv4(text, text), zone: '' };
  if (first === '%') throw wrong(text, 'missing IPv6 address');
  if (first === undefined) throw wrong(text, 'unable to parse IP');
  const percent = text.indexOf('%');
  const zone = percent < 0 ? '' : text.slice(percent + 1);
  if (percent >= 0 && zone === '') throw wrong(text, 'zone must be a non-empty string');
  return { bytes: parseIPv6(text, percent < 0 ? text : text.slice(0, percent)), zone };
}
