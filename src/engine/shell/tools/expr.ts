import { compileRegex } from '../text/Regex.ts';
import type { Tool } from '../Tool.ts';
import { ToolError } from '../ToolError.ts';

const LEVELS = ['|', '&', '= == != < <= > >=', '+ -', '* / %', ':'].map((l) => l.split(' '));

const isInteger = (text: string): boolean => /^-?\d{1,100}$/.test(text);
const isNull = (text: string): boolean => /^(-?0+)?$/.test(text);

function apply(left: string, operator: string, right: string): string {
  if (operator === '|') return isNull(left) ? right || '0' : left;
  if (operator === '&') return isNull(left) || isNull(right) ? '0' : left;
  if (operator === ':') {
    const regex = compileRegex(right.replace(/^\^?/, '^'), 'basic');
    const match = regex.exec(left);
    return regex.names.length > 1 ? (match?.groups[1] ?? '') : String(match?.end ?? 0);
  }
  const areNumbers = isInteger(left) && isInteger(right);
  if (/[=<>]/.test(operator)) {
    const [a, b] = areNumbers ? [BigInt(left), BigInt(right)] : [left, right];
    const holds = operator === '!=' ? a !== b : operator.includes(a < b ? '<' : a > b ? '>' : '=');
    return holds ? '1' : '0';
  }
  if (!areNumbers) throw new ToolError('non-integer argument', 2);
  const [a, b] = [BigInt(left), BigInt(right)];
  if (operator === '+' || operator === '-') return String(operator === '+' ? a + b : a - b);
  if (operator === '*') return String(a * b);
  if (b === 0n) throw new ToolError('division by zero', 2);
  return String(operator === '/' ? a / b : a % b);
}

/** `expr`. */
export const expr: Tool = (c) => {
  const words = c.args.toReversed();
  const syntaxError = new ToolError('syntax error', 2);
  const primary = (): string => {
    const word = words.pop();
    if (word === undefined || words.length > 200) throw syntaxError;
    if (word === 'length') return String(primary().length);
    if (word === 'match') return apply(primary(), ':', primary());
    if (word === 'substr')
      return primary()
        .slice(Number(primary()) - 1)
        .slice(0, Number(primary()));
    if (word === 'index') {
      const [text, chars] = [primary(), primary()];
      return String(text.split('').findIndex((char) => chars.includes(char)) + 1);
    }
    if (word !== '(') return word;
    const inner = level(0);
    if (words.pop() !== ')') throw syntaxError;
    return inner;
  };
  const level = (n: number): string => {
    if (n === LEVELS.length) return primary();
    let value = level(n + 1);
    while (LEVELS[n]!.includes(words.at(-1) ?? ''))
      value = apply(value, words.pop()!, level(n + 1));
    return value;
  };
  const value = level(0);
  if (words.length > 0) throw syntaxError;
  c.out(`${value}\n`);
  return isNull(value) ? 1 : 0;
};
