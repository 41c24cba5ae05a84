import { toBytes } from '../../../go/bytes.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { NotModelled } from '../../ToolError.ts';
import { isEndless, orStandardInput, printLines, readOperand } from '../input.ts';
import { parseOptions } from '../options.ts';

const ROW_BYTES = 16;
const RADIXES: Readonly<Record<string, number>> = { o: 8, d: 10, u: 10, x: 16 };

const isPrintable = (byte: number): boolean => byte >= 32 && byte < 127;
const digits = (n: number, radix: number, width: number): string =>
  n.toString(radix).padStart(width, '0');

function readBytes(c: ToolContext, names: readonly string[], count: number): readonly number[] {
  if (isEndless(names[0])) {
    c.spend(count);
    return Array.from({ length: count }, () =>
      names[0] === '/dev/zero' ? 0 : Math.floor(c.random() * 256),
    );
  }
  const text = orStandardInput(names)
    .map((name) => readOperand(c, name))
    .join('');
  c.spend(text.length);
  return [...toBytes(text).subarray(0, count)];
}

/** Returns a line for each row. Unless `verbose`, one `*` replaces rows that repeat the one before. */
function rows(
  bytes: readonly number[],
  verbose: boolean,
  line: (row: readonly number[], at: number) => string,
): string[] {
  const lines: string[] = [];
  for (let at = 0, last = ''; at < bytes.length; at += ROW_BYTES) {
    const row = bytes.slice(at, at + ROW_BYTES);
    if (verbose || row.join() !== last) lines.push(line(row, at));
    else if (lines.at(-1) !== '*') lines.push('*');
    last = row.join();
  }
  return lines;
}

function characterCell(byte: number): string {
  const letter = '0      abtnvfr'[byte]?.trim();
  return (
    letter ? `\\${letter}` : isPrintable(byte) ? String.fromCharCode(byte) : digits(byte, 8, 3)
  ).padStart(4);
}

function numberCells(row: readonly number[], letter: string, size: number): string {
  const [radix, range] = [RADIXES[letter]!, 2 ** (8 * size)];
  const width = (range - 1).toString(radix).length + Number(letter === 'd');
  let text = '';
  for (let at = 0; at < row.length; at += size) {
    const n = row.slice(at, at + size).reduceRight((sum, byte) => sum * 256 + byte, 0);
    text += ` ${radix === 10 ? String(letter === 'd' && n >= range / 2 ? n - range : n).padStart(width) : digits(n, radix, width)}`;
  }
  return text;
}

const OD_TYPES: Readonly<Record<string, string>> = { b: 'o1', c: 'c', d: 'u2', i: 'd4', x: 'x2' };

const od: Tool = (c) => {
  const o = parseOptions(c.args, 'A= t= N= v b c d i x');
  const type =
    o.given.flatMap(([name, value]) => (name === 't' ? value : (OD_TYPES[name] ?? []))).join() ||
    'o2';
  const base = o.value('A') ?? 'o';
  if (!/^(?:c|[doux][124]?) [dnox]$/.test(`${type} ${base}`))
    throw new NotModelled(`the format -t ${type} -A ${base}`);
  const address = (at: number): string =>
    base === 'n' ? '' : digits(at, RADIXES[base]!, base === 'x' ? 6 : 7);
  const bytes = readBytes(c, o.operands, o.number('N', Infinity));
  const lines = rows(
    bytes,
    o.has('v'),
    (row, at) =>
      address(at) +
      (type === 'c'
        ? row.map(characterCell).join('')
        : numberCells(row, type[0]!, Number(type[1] ?? 4))),
  );
  return printLines(c, base === 'n' ? lines : [...lines, address(bytes.length)]);
};

const hexdump: Tool = (c) => {
  const o = parseOptions(c.args, 'C n= v');
  if (!o.has('C')) throw new NotModelled('formats other than -C');
  const bytes = readBytes(c, o.operands, o.number('n', Infinity));
  const lines = rows(bytes, o.has('v'), (row, at) => {
    const halves = [row.slice(0, 8), row.slice(8)].map((half) =>
      numberCells(half, 'x', 1).padEnd(24),
    );
    return `${digits(at, 16, 8)} ${halves.join(' ')}  |${String.fromCharCode(...row.map((byte) => (isPrintable(byte) ? byte : 46)))}|`;
  });
  return printLines(c, bytes.length > 0 ? [...lines, digits(bytes.length, 16, 8)] : []);
};

/** POSIX's CRC of the bytes and their count. */
function crc(bytes: readonly number[]): number {
  const length: number[] = [];
  for (let n = bytes.length; n > 0; n >>= 8) length.push(n & 255);
  let sum = 0;
  for (const byte of bytes.concat(length)) {
    sum ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) sum = (sum << 1) ^ (sum < 0 ? 0x04c1_1db7 : 0);
  }
  return ~sum >>> 0;
}

const cksum: Tool = (c) => {
  const { operands } = parseOptions(c.args, '');
  const lines = orStandardInput(operands).map((name) => {
    const bytes = readBytes(c, [name], Infinity);
    return `${crc(bytes)} ${bytes.length}${operands.length > 0 ? ` ${name}` : ''}`;
  });
  return printLines(c, lines);
};

/** Tools that show bytes as numbers. */
export const DUMP_TOOLS: Readonly<Record<string, Tool>> = { od, hexdump, cksum };
