import type { Tool, ToolContext } from '../Tool.ts';
import { NotModelled, ToolError } from '../ToolError.ts';
import { readLines } from './input.ts';
import { parseOptions } from './options.ts';

/** `digits` / 10^`scale`. */
interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

const DIGITS_MAX = 20_000;
const GUARD_DIGITS = 12;
const LEVELS = [/^([<>=!]=|[<>])$/, /^[-+]$/, /^[*/%]$/, /^\^$/];

const ten = (power: number): bigint => 10n ** BigInt(power);
const rescaled = (n: Decimal, scale: number): Decimal => ({
  digits: (n.digits * ten(scale)) / ten(n.scale),
  scale,
});
const sizeOf = (n: Decimal): number => Math.max(n.scale, n.digits.toString(16).length);

function checkDigits(count: number): void {
  if (count > DIGITS_MAX) throw new NotModelled(`numbers of more than ${DIGITS_MAX} digits`);
}

function apply(a: Decimal, operator: string, b: Decimal, scale: number): Decimal {
  checkDigits(sizeOf(a) + sizeOf(b));
  const common = Math.max(a.scale, b.scale);
  const [x, y] = [rescaled(a, common).digits, rescaled(b, common).digits];
  if (operator === '+' || operator === '-')
    return { digits: operator === '+' ? x + y : x - y, scale: common };
  if (operator === '*') {
    return rescaled(
      { digits: x * y, scale: 2 * common },
      Math.min(a.scale + b.scale, Math.max(scale, common)),
    );
  }
  if (operator === '^') {
    const times = Math.abs(Number(rescaled(b, 0).digits));
    checkDigits(sizeOf(a) * times);
    const power = { digits: a.digits ** BigInt(times), scale: a.scale * times };
    if (y < 0n) return apply({ digits: 1n, scale: 0 }, '/', power, scale);
    return rescaled(power, Math.min(power.scale, Math.max(scale, a.scale)));
  }
  if (operator === '/' || operator === '%') {
    if (y === 0n) throw new ToolError('divide by zero');
    const quotient = { digits: (x * ten(scale)) / y, scale };
    return operator === '/' ? quotient : apply(a, '-', apply(quotient, '*', b, DIGITS_MAX), scale);
  }
  const holds = operator === '!=' ? x !== y : operator.includes(x < y ? '<' : x > y ? '>' : '=');
  return { digits: BigInt(holds), scale: 0 };
}

/** Returns a(1) = π/4 by Machin's formula. */
function quarterPi(scale: number): Decimal {
  const inverseTangent = (n: bigint): bigint => {
    let sum = 0n;
    for (let k = 1n, term = ten(scale + GUARD_DIGITS) / n; term !== 0n; k += 2n, term /= -n * n)
      sum += term / k;
    return sum;
  };
  return { digits: (4n * inverseTangent(5n) - inverseTangent(239n)) / ten(GUARD_DIGITS), scale };
}

function evaluate(c: ToolContext, statement: string, scale: number): Decimal {
  const tokens = [...(statement.match(/a\(1\)|\d+\.?\d*|\.\d+|[<>=!]=|\S/g) ?? [])].reverse();
  const missing = new NotModelled(`the statement '${statement.slice(0, 40)}'`);
  if (statement.length > 500) throw missing;
  c.spend(tokens.length * (20 + 5 * scale));
  const primary = (): Decimal => {
    const token = tokens.pop() ?? '';
    if (token === 'a(1)') return quarterPi(scale);
    if (token === '-') return apply({ digits: 0n, scale: 0 }, '-', primary(), scale);
    if (/\d/.test(token))
      return { digits: BigInt(token.replace('.', '')), scale: token.split('.')[1]?.length ?? 0 };
    const inner = token === '(' && level(0);
    if (!inner || tokens.pop() !== ')') throw missing;
    return inner;
  };
  const level = (n: number): Decimal => {
    const last = LEVELS.length - 1;
    let value = n === last ? primary() : level(n + 1);
    while (LEVELS[n]!.test(tokens.at(-1) ?? ''))
      value = apply(value, tokens.pop()!, level(Math.min(n + 1, last)), scale);
    return value;
  };
  const value = level(0);
  if (tokens.length > 0) throw missing;
  return value;
}

function decimalText({ digits, scale }: Decimal): string {
  if (digits === 0n || scale === 0) return String(digits);
  const text = String(digits).replace(/\d+/, (all) => all.padStart(scale, '0'));
  return `${text.slice(0, -scale)}.${text.slice(-scale)}`;
}

/** `bc` as a calculator: `scale`, operators on numbers, and `a(1)` for computing π. */
export const bc: Tool = (c) => {
  const o = parseOptions(c.args, 'l|mathlib q|quiet');
  let scale = o.has('l') ? 20 : 0;
  for (const statement of readLines(c, o.operands).flatMap((line) => line.split(';'))) {
    const digits = /^scale *= *(\d+)$/.exec(statement.trim())?.[1];
    if (digits) checkDigits((scale = Number(digits)));
    else if (statement.trim() !== '') {
      c.out(`${decimalText(evaluate(c, statement, scale)).replace(/.{68}(?=..)/g, '$&\\\n')}\n`);
    }
  }
  return 0;
};
