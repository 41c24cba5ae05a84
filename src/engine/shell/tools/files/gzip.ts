import { concatBytes } from '@noble/hashes/utils.js';
import { Gunzip, gzipSync } from 'fflate/browser';
import { checkLength } from '../../limits.ts';
import { fromBytes, toBytes } from '../../../go/bytes.ts';
import type { Tool } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import { forOperands, orStandardInput, readOperand } from '../input.ts';
import { parseOptions } from '../options.ts';

const MAGIC = fromBytes([0x1f, 0x8b]);
const LEVEL_HINT_AT = 8;
/** The bytes of header, empty data and trailer. */
const MEMBER_MIN = 20;
const DAMAGED = 'invalid compressed data';

/** Deflate expands at most about 1,000 times, so the limit is checked after each MiB of output. */
const INPUT_CHUNK = 1024;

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
  return data.startsWith(MAGIC);
}

/** Returns gzip data with neither name nor time in its header. Level 0 does not compress. */
export function toGzip(text: string, level: 0 | 6 = 6): string {
  const bytes = gzipSync(toBytes(text), { level, mtime: 0 });
  bytes[LEVEL_HINT_AT] = 0;
  return fromBytes(bytes);
}

/** Returns whether a member ends in the checksum and length of its content. Zeros may follow. */
function isIntact(member: Uint8Array, content: Uint8Array): boolean {
  const trailer = concatBytes(word(crc32(content)), word(content.length));
  const at = member.findLastIndex(Boolean) - trailer.findLastIndex(Boolean);
  return member.length >= MEMBER_MIN && trailer.every((byte, i) => member[at + i] === byte);
}

/** Returns the content of gzip data, which may have several members. */
export function fromGzip(data: string): string {
  if (!isGzip(data)) throw new ToolError('not in gzip format');
  const bytes = toBytes(data);
  const members = [{ start: 0, parts: [] as Uint8Array[] }];
  let length = 0;
  const stream = new Gunzip((part) => {
    checkLength((length += part.length));
    members.at(-1)!.parts.push(part);
  });
  stream.onmember = (start) => members.push({ start, parts: [] });
  try {
    for (let at = 0; at < bytes.length; at += INPUT_CHUNK)
      stream.push(bytes.subarray(at, at + INPUT_CHUNK), at + INPUT_CHUNK >= bytes.length);
  } catch (error) {
    // fflate also refuses the zeros that pad an archive, so the trailers decide.
    if (error instanceof ToolError) throw error;
    if (length === 0) throw new ToolError(DAMAGED);
  }
  const contents = members.map(({ start, parts }, i) => {
    const content = concatBytes(...parts);
    if (isIntact(bytes.subarray(start, members[i + 1]?.start), content)) return content;
    throw new ToolError(DAMAGED);
  });
  return fromBytes(concatBytes(...contents));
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
