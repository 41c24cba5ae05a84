import { checkLength } from '../../limits.ts';
import { fromBytes, toBytes } from '../../../go/bytes.ts';
import type { Tool } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { mapLines, printLines, readLines, readOperand } from '../input.ts';
import { parseOptions } from '../options.ts';
import { humanSize, parseSize } from '../units.ts';

const split: Tool = (c) => {
  const o = parseOptions(c.args, 'l|lines= b|bytes= d additional-suffix=');
  const [name = '-', prefix = 'x'] = o.operands;
  const text = readOperand(c, name);
  const size = parseSize(o.value('b') ?? o.value('l') ?? '1000');
  if (size === 0) throw new ToolError("invalid number: '0'");
  const items = o.has('b') ? toBytes(text) : [...(text.match(/[^\n]+\n?|\n/g) ?? [])];
  const symbols = o.has('d') ? '0123456789' : 'abcdefghijklmnopqrstuvwxyz';
  const { length: base } = symbols;
  if (items.length > size * base * (base - 1))
    throw new NotModelled('suffixes of more than two characters');
  for (let i = 0; i * size < items.length; i++) {
    const part = items.slice(i * size, (i + 1) * size);
    const suffix = `${symbols[Math.floor(i / base)]}${symbols[i % base]}${o.value('additional-suffix') ?? ''}`;
    c.files.write(prefix + suffix, Array.isArray(part) ? part.join('') : fromBytes(part));
  }
  return 0;
};

const expand: Tool = (c) => {
  const o = parseOptions(c.args, 't|tabs=');
  const width = Math.floor(o.number('t', 8));
  if (width === 0) throw new ToolError('tab size cannot be 0');
  return mapLines(c, o.operands, (line) =>
    line.split('\t').reduce((done, part) => {
      checkLength(done.length + width);
      c.spend(width >> 4);
      return done + ' '.repeat(width - (done.length % width)) + part;
    }),
  );
};

const join: Tool = (c) => {
  const o = parseOptions(c.args, 't= 1= 2= j= a= v=');
  const [left, right] = o.operands.map((name, side) =>
    readLines(c, [name]).map((line) => {
      const rest = o.has('t') ? line.split(o.value('t')!) : line.trim().split(/\s+/);
      const [key = ''] = rest.splice(o.number(`${side + 1}`, o.number('j', 1)) - 1, 1);
      return { key, rest };
    }),
  );
  if (!left || !right) throw new ToolError('missing operand');
  const unpaired = [...o.values('a'), ...o.values('v')];
  const print = (fields: readonly string[]): void => c.out(`${fields.join(o.value('t') ?? ' ')}\n`);
  for (let a = 0, b = 0; a < left.length || b < right.length;) {
    const [x, y] = [left[a], right[b]];
    if (x && x.key === y?.key) {
      let end = b;
      for (; right[end]?.key === x.key; end++) {
        c.spend(1);
        if (!o.has('v')) print([x.key, ...x.rest, ...right[end]!.rest]);
      }
      if (left[++a]?.key !== x.key) b = end;
    } else {
      const isLeft = x && (!y || x.key < y.key);
      const { key, rest } = isLeft ? left[a++]! : right[b++]!;
      if (unpaired.includes(isLeft ? '1' : '2')) print([key, ...rest]);
    }
  }
  return 0;
};

const numfmt: Tool = (c) => {
  const o = parseOptions(c.args, 'from= to= suffix=');
  const [from, to] = [o.value('from'), o.value('to')];
  if (to !== undefined && !/^iec(?:-i)?$/.test(to)) throw new NotModelled(`--to=${to}`);
  const convert = (line: string): string =>
    line.replace(/\S+/, (word) => {
      const hasUnit = /[a-z]$/i.test(word);
      if (hasUnit && !from)
        throw new ToolError(`rejecting suffix in input: '${word}' (consider using --from)`, 2);
      const bytes = parseSize(hasUnit && from !== 'iec' ? `${word}B` : word);
      const text = to ? humanSize(bytes, false) : String(bytes);
      return (to === 'iec-i' ? text.replace(/[A-Z]$/, '$&i') : text) + (o.value('suffix') ?? '');
    });
  return o.operands.length > 0 ? printLines(c, o.operands.map(convert)) : mapLines(c, [], convert);
};

/** Tools that divide, combine or convert lines. */
export const RESHAPING_TOOLS: Readonly<Record<string, Tool>> = { split, expand, join, numfmt };
