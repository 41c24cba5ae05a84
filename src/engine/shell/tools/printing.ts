import { SECOND } from '../../sim/time.ts';
import { checkLength } from '../limits.ts';
import { expandEscapes } from '../text/escapes.ts';
import { formatTime } from '../text/formatTime.ts';
import { formatValue } from '../text/formatValue.ts';
import type { Tool } from '../Tool.ts';
import { ToolError } from '../ToolError.ts';
import { BUSY } from './input.ts';
import { parseOptions } from './options.ts';

/** Moves the cursor home and erases the screen. */
export const CLEAR_SCREEN = '\u001B[H\u001B[2J';

const CONVERSION = /%([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?l{0,2}(\([^)]*\)T|[^]?)|[^%]+/g;
const NUMBERS_PER_STEP = 2000;

/** Returns what `echo` prints. That of dash always expands escapes and has no `-e`. */
export function echoText(args: readonly string[], isDash = false): string {
  let flags = isDash ? 'e' : '';
  let i = 0;
  while ((isDash ? /^-n$/ : /^-[neE]+$/).test(args[i] ?? '')) flags += args[i++]!;
  const text = args.slice(i).join(' ') + (flags.includes('n') ? '' : '\n');
  if (flags.lastIndexOf('e') <= flags.lastIndexOf('E')) return text;
  return expandEscapes(text.split(/(?<!\\)\\c/, 1)[0]!, 'echo');
}

function numberOf(word: string, isInteger: boolean): number | bigint | undefined {
  if (/^['"]/.test(word)) return word.codePointAt(1) ?? 0;
  if (!isInteger || word === '') return Number.isNaN(Number(word)) ? undefined : Number(word);
  const [, sign, digits] =
    /^\s*([-+]?)(0x[\da-f]{1,16}|0[0-7]{0,22}|[1-9]\d{0,19})$/i.exec(word) ?? [];
  if (digits === undefined) return undefined;
  return BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
}

function stringOf(word: string, letter: string, now: number): string | undefined {
  if (letter === 's') return word;
  if (letter === 'c') return word.slice(0, 1);
  if (letter === 'b') return expandEscapes(word, 'echo');
  if (letter === 'q') {
    return word.replace(/[^\w@%+=:./\n-]/gu, '\\$&').replaceAll('\n', () => "$'\\n'") || "''";
  }
  if (letter.length < 3) return undefined;
  return formatTime(letter.slice(1, -2), /^\d{1,11}$/.test(word) ? Number(word) * SECOND : now);
}

/** Returns what `printf` prints, and its first error. */
export function printfText(
  all: readonly string[],
  now: number,
): { readonly text: string; readonly error: ToolError | undefined } {
  const [format, ...args] = all[0] === '--' ? all.slice(1) : all;
  if (format === undefined) throw new ToolError('usage: printf [-v var] format [arguments]', 2);
  const unused = args.toReversed();
  let text = '';
  let error: ToolError | undefined;
  const next = (): string => unused.pop() ?? '';
  const size = (given: string): number => Math.trunc(Number(given === '*' ? next() : given)) || 0;
  do {
    for (const [piece, flags = '', w = '', p, letter] of format.matchAll(CONVERSION)) {
      checkLength(text.length);
      if (letter === undefined || letter === '%') {
        text += letter ?? expandEscapes(piece);
        continue;
      }
      const width = size(w);
      const precision = p === undefined ? p : Math.max(0, size(p));
      const word = next();
      const isNumber = /^[diuoxXeEfFgG]$/.test(letter);
      const value = isNumber ? numberOf(word, !/[efg]/i.test(letter)) : stringOf(word, letter, now);
      if (value === undefined && !isNumber) {
        return { text, error: new ToolError(`\`${letter}': invalid format character`) };
      }
      if (value === undefined) error ??= new ToolError(`${word}: invalid number`);
      text += formatValue(value ?? (parseInt(word) || 0), { flags, width, precision, letter });
    }
  } while (unused.length > 0 && unused.length < args.length);
  return { text, error };
}

const seq: Tool<number> = (c) => {
  const args = c.args.map((a) => a.replace(/^-(?=[\d.])/, ' -'));
  const o = parseOptions(args, 's|separator= w|equal-width f|format=');
  const words = o.operands.map((word) => word.trim());
  const bad = words.find((word) => word === '' || !Number.isFinite(Number(word)));
  if (bad !== undefined) throw new ToolError(`invalid floating point argument: '${bad}'`);
  if (words.length === 0) throw new ToolError('missing operand');
  if (words.length > 3) throw new ToolError(`extra operand '${words[3]}'`);
  const width = o.has('w') ? Math.max(...words.map((word) => word.length)) : 0;
  const last = Number(words.pop());
  const [first = 1, step = 1] = words.map(Number);
  if (step === 0) throw new ToolError("invalid Zero increment value: '0'");
  const precision = Math.max(0, ...words.map((word) => word.split('.')[1]?.length ?? 0));
  const [format, separator = '\n'] = [o.value('f'), o.value('s')];
  const show = (n: number): string => {
    if (format !== undefined) return printfText([format, String(n)], c.now).text;
    if (width + precision === 0) return String(n);
    return formatValue(n, { flags: '0', width, precision, letter: 'f' });
  };
  const count = Math.floor((last - first) / step + 1e-9) + 1;
  const from = c.state ?? 0;
  c.state = Math.min(count, from + NUMBERS_PER_STEP);
  let text = '';
  for (let i = from; i < c.state; i++) {
    text += show(first + i * step) + (i === count - 1 ? '\n' : separator);
  }
  c.out(text);
  return c.state < count ? { until: c.now } : 0;
};

/** Tools that print without reading. */
export const PRINTING_TOOLS: Readonly<Record<string, Tool>> = {
  seq,
  echo: (c) => {
    c.out(echoText(c.args));
    return 0;
  },
  printf: (c) => {
    const { text, error } = printfText(c.args, c.now);
    c.out(text);
    if (error) throw error;
    return 0;
  },
  yes: (c) => {
    if (c.discardsOutput()) return BUSY;
    const line = `${c.args.length > 0 ? c.args.join(' ') : 'y'}\n`;
    c.out(line.repeat(Math.ceil(4096 / line.length)));

    return { until: c.now };
  },
  clear: (c) => {
    parseOptions(c.args, '');
    c.out(CLEAR_SCREEN);
    return 0;
  },
};
