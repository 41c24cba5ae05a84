import { checkCount } from '../../../../engine/shell/limits.ts';
import { plainText } from '../../../../engine/go/template/formatValues.ts';
import type { Functions } from '../../../../engine/go/template/templateValues.ts';
import { Int, integerOf, takes } from '../../../../engine/go/template/templateValues.ts';
import { intList } from './types.ts';

const INT64_MIN = -(2n ** 63n);
const INTEGER =
  /^[+-]?(?:0|[1-9](?:_?\d)*|0[oO]?(?:_?[0-7])+|0[xX](?:_?[\da-fA-F])+|0[bB](?:_?[01])+)$/;
const FLOAT = /^[+-]?(?:\d+(?:_\d+)*\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;

const fits = (n: bigint): boolean => n === BigInt.asIntN(64, n);

/** Returns 0 for a text that is no int64 in Go's syntax. */
function parsedInteger(text: string): bigint {
  if (!INTEGER.test(text)) return 0n;
  const size = BigInt(text.replace(/[+_-]/g, '').replace(/^0(?=\d)/, '0o'));
  const n = text.startsWith('-') ? -size : size;
  return fits(n) ? n : 0n;
}

/** What is no number counts as 0. Models: spf13/cast ToInt64 */
export function toInteger(v: unknown): bigint {
  if (typeof v === 'string') return parsedInteger(v.replace(/\.0+$/, ''));
  if (typeof v === 'number') return Math.abs(v) < 2 ** 63 ? BigInt(Math.trunc(v)) : INT64_MIN;
  return integerOf(v) ?? BigInt(v === true);
}

/** Models: spf13/cast ToFloat64 */
function toFloat(v: unknown): number {
  if (typeof v !== 'string') return typeof v === 'number' ? v : Number(toInteger(v));
  if (/^[+-]?inf(?:inity)?$/i.test(v)) return v.startsWith('-') ? -Infinity : Infinity;
  const n = FLOAT.test(v) ? Number(v.replaceAll('_', '')) : 0;
  return v.toLowerCase() === 'nan' ? NaN : Number.isFinite(n) ? n : 0;
}

/** Reads a decimal integer; one that is too large becomes the largest. Models: strconv.Atoi */
export function decimalInteger(text: string): bigint {
  const n = /^[+-]?\d+$/.test(text) ? BigInt(text) : 0n;
  return fits(n) ? n : n < 0 ? INT64_MIN : -INT64_MIN - 1n;
}

const integers = (signature: string, f: (a: bigint, b: bigint) => bigint) =>
  takes(signature, (first: unknown, ...rest: unknown[]) =>
    rest.reduce<bigint>((a, b) => BigInt.asIntN(64, f(a, toInteger(b))), toInteger(first)),
  );

function divisor(n: bigint): bigint {
  if (n === 0n) throw new Error('runtime error: integer divide by zero');
  return n;
}

/** `digits` × 10^`power`. Sprig computes with decimals, so that 0.1 and 0.2 are 0.3. */
type Decimal = readonly [digits: bigint, power: number];

function decimalOf(v: unknown): Decimal {
  const n = toFloat(v);
  if (!Number.isFinite(n)) throw new Error(`Cannot create a Decimal from ${plainText(n)}`);
  const [digits = '', power] = n.toExponential().replace('.', '').split('e');
  return [BigInt(digits), Number(power) - digits.replace('-', '').length + 1];
}

const digitsAt = ([digits, power]: Decimal, wanted: number): bigint =>
  digits * 10n ** BigInt(power - wanted);

function sum(a: Decimal, b: Decimal): Decimal {
  const power = Math.min(a[1], b[1]);
  return [digitsAt(a, power) + digitsAt(b, power), power];
}

/** Divides to 16 places; a half rounds away from zero. */
function quotient(a: Decimal, b: Decimal): Decimal {
  if (b[0] === 0n) throw new Error('decimal division by 0');
  const power = Math.min(a[1], b[1]);
  const twice = (2n * digitsAt(a, power - 16)) / digitsAt(b, power);
  return [twice / 2n + (twice % 2n), -16];
}

const compute = (f: (a: Decimal, b: Decimal) => Decimal, all: readonly unknown[]): number =>
  Number(all.map(decimalOf).reduce(f).join('e'));

const decimals = (f: (a: Decimal, b: Decimal) => Decimal) =>
  takes('any ...any', (...all: unknown[]) => compute(f, all));

function round(v: unknown, places: number, half = 0.5): number {
  const scale = Number(`1e${places}`);
  const scaled = scale * toFloat(v);
  return (scaled % 1 >= half ? Math.ceil(scaled) : Math.floor(scaled)) / scale;
}

function steps(start: number, stop: number, step: number): number[] {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((stop - start) / step));
  checkCount(length);
  return Array.from({ length }, (_, i) => start + i * step);
}

function sequence(...given: number[]): string {
  if (given.length === 0 || given.length > 3) return '';
  const [start, end] = [given.length === 1 ? 1 : given[0]!, given.at(-1)!];
  const direction = end < start ? -1 : 1;
  return steps(start, end + direction, given.length === 3 ? given[1]! : direction).join(' ');
}

const max = integers('any ...any', (a, b) => (a > b ? a : b));

/** Functions for numbers. Models: Masterminds/sprig numeric.go */
export const NUMBER_FUNCTIONS: Functions = {
  int: takes('any', (v: unknown) => new Int(toInteger(v))),
  int64: takes('any', toInteger),
  float64: takes('any', toFloat),
  atoi: takes('string', (s: string) => new Int(decimalInteger(s))),
  toDecimal: takes('tree', (v: unknown) =>
    /^[+-]?\d+$/.test(plainText(v)) ? parsedInteger(plainText(v).replace(/\d/, '0o$&')) : 0n,
  ),
  add1: takes('any', (v: unknown) => BigInt.asIntN(64, toInteger(v) + 1n)),
  add: integers('...any', (a, b) => a + b),
  sub: integers('any any', (a, b) => a - b),
  mul: integers('any ...any', (a, b) => a * b),
  div: integers('any any', (a, b) => a / divisor(b)),
  mod: integers('any any', (a, b) => a % divisor(b)),
  max,
  biggest: max,
  min: integers('any ...any', (a, b) => (a < b ? a : b)),
  add1f: takes('any', (v: unknown) => compute(sum, [v, 1])),
  addf: takes('...any', (...all: unknown[]) => compute(sum, [0, ...all])),
  subf: decimals((a, b) => sum(a, [-b[0], b[1]])),
  mulf: decimals((a, b) => [a[0] * b[0], a[1] + b[1]]),
  divf: decimals(quotient),
  maxf: takes('any ...any', (...all: unknown[]) => Math.max(...all.map(toFloat))),
  minf: takes('any ...any', (...all: unknown[]) => Math.min(...all.map(toFloat))),
  floor: takes('any', (v: unknown) => Math.floor(toFloat(v))),
  ceil: takes('any', (v: unknown) => Math.ceil(toFloat(v))),
  round: takes('any int ...float64', round),
  until: takes('int', (count: number) => intList(steps(0, count, Math.sign(count)))),
  untilStep: takes('int int int', (...all: [number, number, number]) => intList(steps(...all))),
  seq: takes('...int', sequence),
};
