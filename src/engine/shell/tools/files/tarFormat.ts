import { SECOND } from '../../../sim/time.ts';
import type { FileNode } from '../../FileSystem.ts';
import { checkLength } from '../../limits.ts';
import { byteLength, fromBytes, sliceBytes, toBytes } from '../../../go/bytes.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';

/** A file in an archive. The path of a directory ends in a slash. */
export interface Member {
  readonly path: string;
  readonly node: FileNode;
}

const BLOCK = 512;
const NAME_BYTES = 100;
const TYPES = { file: '0', link: '2', directory: '5' } as const;

const octal = (n: number, width: number): string => `${n.toString(8).padStart(width - 1, '0')}\0`;
const field = (text: string, width: number): string =>
  sliceBytes(text + '\0'.repeat(width), 0, width);
const blocks = (bytes: number): number => Math.ceil(bytes / BLOCK) * BLOCK;

function record({ path, node }: Member, type: string, content: string): string {
  const size = byteLength(content);
  const owner =
    octal(node.mode, 8) + octal(node.uid % 0x20_0000, 8) + octal(node.gid % 0x20_0000, 8);
  const time = octal(Math.floor(node.modifiedAt / SECOND), 12);
  const before = field(path, NAME_BYTES) + owner + octal(size, 12) + time;
  const after = `${type}${field(node.kind === 'link' ? node.text : '', NAME_BYTES)}ustar  `;
  const sum = toBytes(before + ' '.repeat(8) + after).reduce((a, b) => a + b, 0);
  return (
    field(`${before}${octal(sum, 7)} ${after}`, BLOCK) + content + '\0'.repeat(blocks(size) - size)
  );
}

/** Returns an archive in GNU tar's format. */
export function writeArchive(members: readonly Member[]): string {
  let archive = '';
  for (const member of members) {
    const { path, node } = member;
    const { kind, text, zeros = 0 } = node;
    checkLength(archive.length + text.length + zeros);
    if (byteLength(path) > NAME_BYTES)
      archive += record({ path: '././@LongLink', node }, 'L', `${path}\0`);
    archive += record(member, TYPES[kind], kind === 'file' ? text + '\0'.repeat(zeros) : '');
  }
  return archive + '\0'.repeat(2 * BLOCK);
}

/** Reads an archive in the ustar, pax or GNU format. */
export function readArchive(archive: string): readonly Member[] {
  const bytes = toBytes(archive);
  const members: Member[] = [];
  let longName: string | undefined;
  for (let at = 0; bytes[at] !== 0 && (at === 0 || at < bytes.length);) {
    const header = bytes.subarray(at, at + BLOCK);
    const text = (from: number, length: number): string =>
      fromBytes(header.subarray(from, from + length)).split('\0', 1)[0]!;
    const number = (from: number, length = 8): number =>
      Math.abs(parseInt(text(from, length), 8)) || 0;
    if (text(257, 5) !== 'ustar') throw new ToolError('This does not look like a tar archive', 2);
    const [size, type] = [number(124, 12), text(156, 1) || '0'];
    if (at + BLOCK + size > bytes.length) throw new ToolError('Unexpected EOF in archive', 2);
    const content = fromBytes(bytes.subarray(at + BLOCK, at + BLOCK + size));
    at += BLOCK + blocks(size);
    if ('Lxg'.includes(type)) {
      longName = type === 'L' ? content.split('\0', 1)[0] : /^\d+ path=(.*)/m.exec(content)?.[1];
      continue;
    }
    const kind = (['file', 'link', 'directory'] as const).find((k) => TYPES[k] === type);
    if (!kind) throw new NotModelled(`archive members of type ${type}`);
    const prefix = text(257, 6) === 'ustar' ? text(345, 155) : '';
    const node = {
      kind,
      text: kind === 'link' ? text(157, NAME_BYTES) : content,
      mode: number(100) & 0o7777,
      uid: number(108),
      gid: number(116),
      modifiedAt: number(136, 12) * SECOND,
    };
    members.push({ path: longName ?? (prefix && `${prefix}/`) + text(0, NAME_BYTES), node });
    longName = undefined;
  }
  return members;
}
