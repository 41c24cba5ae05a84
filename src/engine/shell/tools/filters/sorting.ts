import { checkCount } from '../../limits.ts';
import type { Tool } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { joinLines, printLines, readLines } from '../input.ts';
import { parseOptions } from '../options.ts';
import { parseSize } from '../units.ts';

/** A key of `sort`: fields and characters from 1, 0 for the end. */
interface Key {
  readonly from: readonly [field: number, char: number];
  readonly to: readonly [field: number, char: number];
  readonly flags: string;
}

const compare = <T>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);

function parseKey(text: string, general: string): Key {
  const m = /^([1-9]\d*)(?:\.(\d+))?([bfghnrV]*)(?:,(\d+)(?:\.(\d+))?([bfghnrV]*))?$/.exec(text);
  if (!m) throw new NotModelled(`the key ${text}`);
  return {
    from: [Number(m[1]), Number(m[2] ?? 1)],
    to: [Number(m[4] ?? 0), Number(m[5] ?? 0)],
    flags: m[3]! + (m[6] ?? '') || general,
  };
}

function keyValue(line: string, { from, to, flags }: Key, separator = ''): string | number {
  const fields = line.split(separator || /(?<=\S)(?=\s)/).slice(from[0] - 1, to[0] || undefined);
  if (to[1] > 0 && fields.length > 0) fields.push(fields.pop()!.slice(0, to[1]));
  const whole = fields.join(separator);
  const text = (flags.includes('b') ? whole.trimStart() : whole).slice(from[1] - 1);
  if (flags.includes('h'))
    return parseSize(/^\s*(\d{1,15}(\.\d+)?[kKMGT]?)/.exec(text)?.[1] ?? '0');
  if (/[ng]/.test(flags))
    return parseFloat(flags.includes('n') ? text.replace(/[eEI]/, '_') : text) || 0;
  if (flags.includes('V')) return text.replace(/\d+/g, (digits) => digits.padStart(20, '0'));
  return flags.includes('f') ? text.toUpperCase() : text;
}

const sort: Tool = (c) => {
  const o = parseOptions(
    c.args,
    'b f|ignore-case g h|human-numeric-sort n|numeric-sort r|reverse V|version-sort u|unique s|stable k|key= t|field-separator= o|output= z',
  );
  const general = o.given.map(([name]) => name).join('');
  const keys = (o.has('k') ? o.values('k') : ['1']).map((key) => parseKey(key, general));
  const delimiter = o.has('z') ? '\0' : '\n';
  const lines = readLines(c, o.operands, delimiter);
  c.spend(lines.length * keys.length * 5);
  const rows = lines.map((line) => ({
    line,
    values: keys.map((k) => keyValue(line, k, o.value('t'))),
  }));
  type Row = (typeof rows)[number];
  const signs = keys.map((key) => (key.flags.includes('r') ? -1 : 1));
  const byKeys = (a: Row, b: Row): number =>
    signs.reduce((order: number, sign, i) => order || sign * compare(a.values[i], b.values[i]), 0);
  const lastResort = o.has('s') || o.has('u') ? 0 : o.has('r') ? -1 : 1;
  rows.sort((a, b) => byKeys(a, b) || lastResort * compare(a.line, b.line));
  const kept = o.has('u')
    ? rows.filter((row, i) => i === 0 || byKeys(row, rows[i - 1]!) !== 0)
    : rows;
  c.files.write(
    o.value('o') ?? '/dev/stdout',
    joinLines(
      kept.map((row) => row.line),
      delimiter,
    ),
  );
  return 0;
};

const uniq: Tool = (c) => {
  const o = parseOptions(c.args, 'c|count d|repeated u|unique i|ignore-case');
  const key = (line: string): string => (o.has('i') ? line.toLowerCase() : line);
  const runs: { line: string; count: number }[] = [];
  for (const line of readLines(c, o.operands.slice(0, 1))) {
    const last = runs.at(-1);
    if (last && key(last.line) === key(line)) last.count++;
    else runs.push({ line, count: 1 });
  }
  const lines = runs
    .filter(({ count }) => !o.has(count > 1 ? 'u' : 'd'))
    .map(({ line, count }) => (o.has('c') ? `${String(count).padStart(7)} ${line}` : line));
  c.files.write(o.operands[1] ?? '/dev/stdout', joinLines(lines));
  return 0;
};

const comm: Tool = (c) => {
  const o = parseOptions(c.args, '1 2 3');
  const [a, b] = o.operands.map((name) => readLines(c, [name]).reverse());
  if (!a || !b) throw new ToolError('missing operand');
  const shown = ['1', '2', '3'].filter((name) => !o.has(name));
  const lines: string[] = [];
  while (a.length + b.length > 0) {
    const order = a.length === 0 ? 1 : b.length === 0 ? -1 : compare(a.at(-1), b.at(-1));
    if (order === 0) a.pop();
    const line = (order < 0 ? a : b).pop()!;
    const indent = shown.indexOf('132'[order + 1]!);
    if (indent >= 0) lines.push('\t'.repeat(indent) + line);
  }
  return printLines(c, lines);
};

const shuf: Tool = (c) => {
  const o = parseOptions(c.args, 'i|input-range= n|head-count= e|echo');
  const range = /^(\d+)-(\d+)$/.exec(o.value('i') ?? '')?.map(Number);
  if (o.has('i') && !range) throw new ToolError(`invalid input range: '${o.value('i')}'`);
  const lines = range || o.has('e') ? o.operands : readLines(c, o.operands);
  const total = range ? range[2]! - range[1]! + 1 : lines.length;
  const length = Math.min(total, o.number('n', total));
  checkCount(length);
  const moved = new Map<number, number>();
  const picks = Array.from({ length }, (_, i) => {
    const at = i + Math.floor(c.random() * (total - i));
    const pick = moved.get(at) ?? at;
    moved.set(at, moved.get(i) ?? i);
    return range ? String(range[1]! + pick) : lines[pick]!;
  });
  return printLines(c, picks);
};

/** Tools that change the order of lines or depend on it. */
export const SORTING_TOOLS: Readonly<Record<string, Tool>> = {
  sort,
  uniq,
  comm,
  shuf,
  tac: (c) => printLines(c, readLines(c, parseOptions(c.args, '').operands).reverse()),
};
