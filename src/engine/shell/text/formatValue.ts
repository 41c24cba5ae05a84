import { checkLength } from '../limits.ts';

/** One conversion of C's printf: `%-08.3f`. */
export interface Conversion {
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  /** One of `diuoxXeEfFgGs`. */
  readonly letter: string;
}

/** Like `toFixed`, but rounds exact ties to even, as C does. */
function fixed(value: number, digits: number): string {
  if (value >= 1e21) return `${BigInt(value)}${digits > 0 ? '.' : ''}${'0'.repeat(digits)}`;
  const exact = value.toFixed(digits + 30);
  const cut = exact.indexOf('.') + 1 + digits;
  const down = exact.slice(0, digits === 0 ? cut - 1 : cut);
  return /^50*$/.test(exact.slice(cut)) && /[02468]$/.test(down) ? down : value.toFixed(digits);
}

function exponential(value: number, digits: number): string {
  return value.toExponential(digits).replace(/e([+-])(\d)$/, 'e$10$2');
}

function floatDigits(value: number, { letter, precision = 6, flags }: Conversion): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : 'inf';
  const digits = Math.min(precision, 60);
  if ('fF'.includes(letter)) return fixed(value, digits);
  if ('eE'.includes(letter)) return exponential(value, digits);
  const after = Math.max(digits, 1) - 1;
  const power = Number(value.toExponential(after).split('e')[1]);
  const text =
    power < -4 || power > after ? exponential(value, after) : fixed(value, after - power);
  return flags.includes('#') || !text.includes('.') ? text : text.replace(/\.?0*(e.*)?$/, '$1');
}

function integerParts(value: bigint, c: Conversion): readonly [prefix: string, digits: string] {
  const isSigned = 'di'.includes(c.letter);
  const radix = c.letter === 'o' ? 8 : 'xX'.includes(c.letter) ? 16 : 10;
  const size = isSigned ? (value < 0n ? -value : value) : BigInt.asUintN(64, value);
  const digits = size.toString(radix).padStart(c.precision ?? 0, '0');
  if (isSigned) return [signOf(value < 0n, c), digits];
  const isMarked = c.flags.includes('#') && size > 0n && radix !== 10;
  return [isMarked ? (radix === 8 ? '0' : '0x') : '', digits];
}

function signOf(isNegative: boolean, { flags }: Conversion): string {
  return isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
}

/** Formats one value as C's printf does. A string is always formatted as by `%s`. */
export function formatValue(value: string | number | bigint, c: Conversion): string {
  const width = Math.abs(c.width);
  checkLength(width + (c.precision ?? 0));
  const isLeft = c.flags.includes('-') || c.width < 0;
  const pad = (text: string): string => (isLeft ? text.padEnd(width) : text.padStart(width));
  if (typeof value === 'string') return pad(value.slice(0, c.precision));
  const isInteger = 'diuoxX'.includes(c.letter) && Number.isFinite(Number(value));
  const [prefix, digits] = isInteger
    ? integerParts(typeof value === 'number' ? BigInt(Math.trunc(value)) : value, c)
    : [signOf(value < 0, c), floatDigits(Math.abs(Number(value)), c)];
  const zeros = c.flags.includes('0') && !isLeft && !(isInteger && c.precision !== undefined);
  const text = pad(prefix + (zeros ? digits.padStart(width - prefix.length, '0') : digits));
  return 'XEFG'.includes(c.letter) ? text.toUpperCase() : text;
}
