import { BODY_BYTES_MAX } from '../../../../engine/apiserver/body/readBody.ts';
import type { RedisReply } from '../../../../engine/runtime/programs/redis/commands.ts';
import { byteLength, fromBytes } from '../../../../engine/go/bytes.ts';

const HEADER_BYTES_MAX = 16;
const ARGUMENTS_MAX = 10_000;

/**
 * Parses the first command in a client's bytes, an array of bulk strings in RESP. Returns undefined
 * while it is incomplete. Throws when it is malformed or too large.
 */
export function parseRedisCommand(bytes: Buffer): { argv: string[]; rest: Buffer } | undefined {
  let at = 0;
  const readLength = (mark: string, max: number): number | undefined => {
    const head = bytes.toString('latin1', at, at + HEADER_BYTES_MAX);
    if (!head.includes('\n') && head.length < HEADER_BYTES_MAX) return undefined;
    const [line = '', given, digits] = /^(.)(\d+)\r\n/.exec(head) ?? [];
    if (given !== mark || Number(digits) > max)
      throw new Error(`Redis protocol error: expected '${mark}' and a length up to ${max}`);
    at += line.length;
    return Number(digits);
  };
  const count = readLength('*', ARGUMENTS_MAX);
  if (count === undefined) return undefined;
  const words: Buffer[] = [];
  while (words.length < count) {
    const length = readLength('$', BODY_BYTES_MAX - at);
    if (length === undefined || at + length + 2 > bytes.length) return undefined;
    words.push(bytes.subarray(at, at + length));
    at += length + 2;
  }
  return { argv: words.map((word) => fromBytes(word)), rest: bytes.subarray(at) };
}

/** Encodes a reply in RESP 2. */
export function encodeRedisReply(reply: RedisReply): string {
  if (reply === null) return '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${byteLength(reply)}\r\n${reply}\r\n`;
  if ('status' in reply) return `+${reply.status}\r\n`;
  if ('error' in reply) return `-${reply.error.replace(/[\r\n]/g, ' ')}\r\n`;
  return `*${reply.length}\r\n${reply.map(encodeRedisReply).join('')}`;
}
