import { concatBytes } from '@noble/hashes/utils.js';
import { fromBytes, toBytes } from '../../text/bytes.ts';
import type { Tool } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { forOperands, orStandardInput, readOperand } from '../input.ts';
import { parseOptions } from '../options.ts';

const HEADER = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3];
const BLOCK_MAX = 0xffff;

function crc32(bytes: Uint8Array): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (0xedb8_8320 & -(crc & 1));
  }
  return ~crc;
}

const word = (n: number): Uint8Array => Uint8Array.of(n, n >> 8, n >> 16, n >> 24);

/** Returns whether data is in the gzip format. */
export function isGzip(data: string): boolean {
  return data.startsWith(fromBytes(HEADER.slice(0, 2)));
}

/** Returns valid gzip data whose blocks are stored without compression. */
export function toGzip(text: string): string {
  const bytes = toBytes(text);
  const parts: Uint8Array[] = [Uint8Array.from(HEADER)];
  for (let at = 0; at <= bytes.length; at += BLOCK_MAX) {
    const block = bytes.subarray(at, at + BLOCK_MAX);
    const { length } = block;
    parts.push(Uint8Array.of(length < BLOCK_MAX ? 1 : 0), word(length | (~length << 16)), block);
  }
  return fromBytes(concatBytes(...parts, word(crc32(bytes)), word(bytes.length)));
}

/** Reverses `toGzip`. */
export function fromGzip(data: string): string {
  if (!isGzip(data)) throw new ToolError('not in gzip format');
  const bytes = toBytes(data);
  const parts: Uint8Array[] = [];
  for (let at = HEADER.length, isLast = false; !isLast;) {
    if (at + 5 > bytes.length) throw new ToolError('unexpected end of file');
    if (bytes[3] !== 0 || bytes[at]! > 1)
      throw new NotModelled('data that a real gzip has compressed');
    isLast = bytes[at] === 1;
    const end = at + 5 + bytes[at + 1]! + 256 * bytes[at + 2]!;
    parts.push(bytes.subarray(at + 5, end));
    at = end;
  }
  return fromBytes(concatBytes(...parts));
}

/** `gzip`, `gunzip` and `zcat`. */
export const gzip: Tool = (c) => {
  const o = parseOptions(c.args, 'd|decompress c|stdout k|keep f|force');
  const unpacks = o.has('d') || c.name !== 'gzip';
  return forOperands(c, orStandardInput(o.operands), '%', (name) => {
    const result = (unpacks ? fromGzip : toGzip)(readOperand(c, name));
    if (name === '-' || o.has('c') || c.name === 'zcat') return c.out(result);
    if (unpacks && !name.endsWith('.gz')) throw new ToolError(`${name}: unknown suffix -- ignored`);
    c.files.write(unpacks ? name.slice(0, -3) : `${name}.gz`, result);
    if (!o.has('k')) c.files.remove(name);
  });
};
