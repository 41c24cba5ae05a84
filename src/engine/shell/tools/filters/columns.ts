import { fromBytes, toBytes } from '../../../go/bytes.ts';
import { expandEscapes } from '../../text/escapes.ts';
import { CHARACTER_CLASSES } from '../../text/parseRegex.ts';
import type { Tool } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { mapLines, orStandardInput, printLines, readLines, runFilter } from '../input.ts';
import { parseOptions } from '../options.ts';
import { alignRows } from '../units.ts';

const cut: Tool = (c) => {
  const spec =
    'd|delimiter= f|fields= c|characters|b|bytes= s|only-delimited complement output-delimiter=';
  const o = parseOptions(c.args, spec);
  const list = o.value('f') ?? o.value('c');
  if (list === undefined)
    throw new ToolError('you must specify a list of bytes, characters, or fields');
  const ranges = list.split(',').map((range) => {
    const m = /^(?=.*\d)([1-9]\d*)?(?:-(\d*))?$/.exec(range);
    if (!m) throw new ToolError(`invalid field value '${range}'`);
    return [Number(m[1] ?? 1), Number(m[2] ?? m[1]) || Infinity] as const;
  });
  const isInverted = o.has('complement');
  const isWanted = (_: unknown, i: number): boolean =>
    ranges.some(([from, to]) => i + 1 >= from && i < to) !== isInverted;
  const delimiter = o.value('d') ?? '\t';
  if (delimiter.length > 1) throw new ToolError('the delimiter must be a single character');
  return mapLines(c, o.operands, (line) => {
    if (!o.has('f')) return fromBytes(toBytes(line).filter(isWanted));
    if (!line.includes(delimiter)) return o.has('s') ? undefined : line;
    return line
      .split(delimiter)
      .filter(isWanted)
      .join(o.value('output-delimiter') ?? delimiter);
  });
};

const characterRange = (from: number, to: number): string[] =>
  Array.from({ length: Math.min(to - from + 1, 256) }, (_, i) => String.fromCharCode(from + i));

function characterSet(text: string): readonly string[] {
  const items = [...text.matchAll(/\[:(\w+):\]|(\\[0-7]{1,3}|\\?[^])(?:-(\\[0-7]{1,3}|\\?[^]))?/g)];
  const code = (item: string): number => expandEscapes(item).at(-1)!.charCodeAt(0);
  return items.flatMap(([all, name, from = '', to = from]) => {
    if (name === undefined && code(to) >= code(from)) return characterRange(code(from), code(to));
    const members = CHARACTER_CLASSES.get(name ?? '');
    if (!members) throw new ToolError(`invalid range or character class '${all}'`);
    return characterRange(0, 127)
      .join('')
      .match(new RegExp(`[${members}]`, 'g'))!;
  });
}

const tr: Tool = (c) => {
  const o = parseOptions(c.args, '+d|delete s|squeeze-repeats c|C|complement');
  const [from, to] = o.operands.map(characterSet);
  const [deletes, squeezes, isInverted] = [o.has('d'), o.has('s'), o.has('c')];
  if (!from || (!to?.length && !deletes && !squeezes)) throw new ToolError('missing operand');
  if (o.operands.length > 2) throw new ToolError(`extra operand '${o.operands[2]}'`);
  const positions = new Map(from.map((char, i) => [char, i]));
  const text = (s: { last: string }, input: string): void => {
    const output: string[] = [];
    c.spend(input.length >> 5);
    for (const char of input) {
      const isSelected = positions.has(char) !== isInverted;
      if (isSelected && deletes) continue;
      const next = isSelected && to ? (to[positions.get(char) ?? -1] ?? to.at(-1)!) : char;
      if (!(squeezes && next === s.last && (to ? to.includes(next) : isSelected)))
        output.push(next);
      s.last = next;
    }
    c.out(output.join(''));
  };
  return runFilter(c, { names: [], initial: { last: '' }, text });
};

const paste: Tool = (c) => {
  const o = parseOptions(c.args, 's|serial d|delimiters=');
  const delimiters = expandEscapes(o.value('d') ?? '\t');
  const join = (cells: readonly string[]): string =>
    cells
      .map((cell, i) => (i > 0 ? (delimiters[(i - 1) % delimiters.length] ?? '') : '') + cell)
      .join('');
  const names = orStandardInput(o.operands);
  const input = names.includes('-') ? readLines(c, []).reverse() : [];
  const files = names.map((name) => (name === '-' ? input : readLines(c, [name]).reverse()));
  if (o.has('s'))
    return printLines(
      c,
      files.map((lines) => join(lines.toReversed())),
    );
  const rows: string[] = [];
  while (files.some((lines) => lines.length > 0)) rows.push(join(files.map((l) => l.pop() ?? '')));
  return printLines(c, rows);
};

const column: Tool = (c) => {
  const o = parseOptions(c.args, 't|table s|separator= o|output-separator=');
  if (!o.has('t')) throw new NotModelled('filling columns; use -t');
  const separators = o.value('s')?.split('');
  const split = (line: string): readonly string[] =>
    separators?.reduce((cells, s) => cells.flatMap((cell) => cell.split(s)), [line]) ??
    line.trim().split(/\s+/);
  const rows = readLines(c, o.operands).filter((line) => line.trim() !== '');
  return printLines(c, alignRows(rows.map(split), '', o.value('o') ?? '  '));
};

const fold: Tool = (c) => {
  const o = parseOptions(c.args, 'w|width= b');
  const width = Math.max(1, o.number('w', 80));
  const text = (s: { column: number }, input: string): void => {
    c.spend(input.length >> 5);
    const folded = input.replace(/[^]/gu, (char) => {
      const isFull = s.column >= width && char !== '\n';
      s.column = char === '\n' ? 0 : isFull ? 1 : s.column + 1;
      return isFull ? `\n${char}` : char;
    });
    c.out(folded);
  };
  return runFilter(c, { names: o.operands, initial: { column: 0 }, text });
};

const envsubst: Tool = (c) => {
  const only: readonly string[] | null | undefined = parseOptions(c.args, '').operands[0]?.match(
    /\w+/g,
  );
  const values = new Map(Object.entries(c.env));
  const replace = (all: string, braced?: string, name = braced!): string =>
    only === undefined || only?.includes(name) ? (values.get(name) ?? '') : all;
  c.out(c.readAll().replace(/\$\{([a-z_]\w*)\}|\$([a-z_]\w*)/gi, replace));
  return 0;
};

/** Tools that rearrange or replace the characters of lines. */
export const COLUMN_TOOLS: Readonly<Record<string, Tool>> = {
  cut,
  tr,
  paste,
  column,
  fold,
  envsubst,
  rev: (c) =>
    mapLines(c, parseOptions(c.args, '').operands, (l) => Array.from(l).reverse().join('')),
};
