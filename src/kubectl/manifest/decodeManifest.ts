import { isUtf8, toBytes } from '../../engine/shell/text/bytes.ts';
import { ToolError } from '../../engine/shell/ToolError.ts';

/** Maximum manifest size, in bytes of a file or characters of a text. */
export const MANIFEST_MAX = 10_000_000;

/** A file's text, or the reason for rejecting it; `line` is the first unreadable line. */
export type Decoded =
  | { readonly text: string }
  | { readonly refused: 'tooLarge' | 'binary' }
  | { readonly refused: 'encoding'; readonly line: number };

/** Number of bytes checked for the alternating zeros of UTF-16. */
const LOOK = 64;

function utf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const head = bytes.subarray(0, LOOK);
  const zeros = (odd: number): boolean =>
    head.length > 3 && head.every((b, i) => (i % 2 === odd) === (b === 0));
  if (zeros(1)) return 'utf-16le';
  return zeros(0) ? 'utf-16be' : undefined;
}

/** Converts classic Mac line ends (a lone carriage return) to line feeds. */
function withLineEnds(text: string): string {
  return text.includes('\n') ? text : text.replaceAll('\r', '\n');
}

/** Reads the bytes of a file as editors save them: UTF-8 or UTF-16, with or without a BOM. */
export function decodeManifest(bytes: Uint8Array): Decoded {
  if (bytes.length > MANIFEST_MAX) return { refused: 'tooLarge' };
  const wide = utf16(bytes);
  if (wide) return { text: withLineEnds(new TextDecoder(wide).decode(bytes)) };
  if (bytes.includes(0)) return { refused: 'binary' };
  const text = new TextDecoder().decode(bytes);
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return { text: withLineEnds(text) };
  } catch {
    const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length;
    return { refused: 'encoding', line };
  }
}

/** Returns the message for a file that `decodeManifest` refuses at a line. */
export function notText(name: string, line: number): string {
  return `${name}:${line}: not a text in UTF-8 or UTF-16`;
}

/** Returns the text of a shell's file or pipe, which may hold UTF-16. Throws at other encodings. */
export function decodeFile(name: string, content: string): string {
  if (isUtf8(content) && !content.includes('\0')) return content;
  const decoded = decodeManifest(toBytes(content));
  if ('text' in decoded) return decoded.text;
  if (isUtf8(content)) return content;
  throw new ToolError(notText(name, 'line' in decoded ? decoded.line : 1));
}
