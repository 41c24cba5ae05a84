import type { NoText } from '../../shell/text/decodeBytes.ts';
import { decodeContent } from '../../shell/text/decodeBytes.ts';
import { ToolError } from '../../shell/ToolError.ts';

/** Returns the message for a file that is refused at a line. */
export function notText(name: string, { refused, line }: NoText): string {
  return refused === 'utf16'
    ? `${name}:${line}: UTF-16 without a byte order mark; save the file as UTF-8`
    : `${name}:${line}: not a text in UTF-8 or UTF-16`;
}

/** Returns the text of a shell's file or pipe. Throws if `decode` refuses it. */
export function decodeFile(name: string, content: string, decode = decodeContent): string {
  const decoded = decode(content);
  if ('text' in decoded) return decoded.text;
  throw new ToolError(notText(name, decoded));
}
