import { toBytes } from '../../go/bytes.ts';
import type { DecodedBytes, NoText } from '../../shell/text/decodeBytes.ts';
import { decodeBytes } from '../../shell/text/decodeBytes.ts';
import { ToolError } from '../../shell/ToolError.ts';

/** Returns the message for a file that is refused at a line. */
export function notText(name: string, { refused, line }: NoText): string {
  return refused === 'utf16'
    ? `${name}:${line}: UTF-16 without a byte order mark; save the file as UTF-8`
    : `${name}:${line}: not a text in UTF-8 or UTF-16`;
}

/** Reads a shell's file or pipe, whose string holds bytes (`engine/go/bytes.ts`). */
export function decodeContent(content: string): DecodedBytes {
  // oxlint-disable-next-line no-control-regex -- a text has no zeros
  const isPlain = !/^\uFEFF|[\0\udc80-\udcff]|\r(?!\n)/u.test(content);
  return isPlain ? { text: content } : decodeBytes(toBytes(content));
}

/** Returns the text of a shell's file or pipe. Throws if `decode` refuses it. */
export function decodeFile(name: string, content: string, decode = decodeContent): string {
  const decoded = decode(content);
  if ('text' in decoded) return decoded.text;
  throw new ToolError(notText(name, decoded));
}
