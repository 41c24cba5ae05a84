import { fromBytes, toBytes } from '../../go/bytes.ts';

/** `euc-kr` is the web's name for CP949. Browsers know all of its syllables, and Node only the 2,350 common ones. */
export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'euc-kr' | 'windows-1252';

/** Node and all browsers have it; the engine is compiled without their types. */
declare const TextDecoder: new (
  encoding: Encoding,
  options?: { fatal: true },
) => { decode(bytes: Uint8Array): string };

/** Why a file has no text, and the first line that cannot be read. `utf16` lacks the byte order mark. */
export interface NoText {
  readonly refused: 'binary' | 'encoding' | 'utf16';
  readonly line: number;
}

export type DecodedBytes = { readonly text: string } | NoText;

/** As in kubectl, a byte order mark decides, and any other file is UTF-8. */
export function encodingOf([first, second]: Uint8Array): Encoding {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** Returns the text of bytes, unless they are invalid in this encoding. */
export function decodeAs(encoding: Encoding, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Returns the text of a file, with U+FFFD in place of invalid bytes. */
export function lossyText(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/** Returns whether a text is UTF-16 that was read as UTF-8. This only chooses an error message. */
export function looksLikeUtf16(text: string): boolean {
  // oxlint-disable-next-line no-control-regex -- UTF-16 has a zero beside each ASCII character
  return !text.includes('\0\0\0') && /(?:[\t-~]\0){4}/.test(text);
}

/** Reads the bytes of a user's file. Line ends stay, except that a text with only carriage returns gets line feeds. */
export function decodeBytes(bytes: Uint8Array): DecodedBytes {
  const encoding = encodingOf(bytes);
  const text = decodeAs(encoding, bytes);
  if (text !== undefined && !text.includes('\0'))
    return { text: text.includes('\n') ? text : text.replaceAll('\r', '\n') };
  // `fromBytes` tells an invalid byte from a U+FFFD that the file really has.
  const [read, invalid] =
    encoding === 'utf-8'
      ? [fromBytes(bytes), /\0|[\udc80-\udcff]/u]
      : [lossyText(bytes), /\0|\uFFFD/];
  const line = read.slice(0, read.search(invalid)).split(/\r\n?|\n/).length;
  if (!read.includes('\0')) return { refused: 'encoding', line };
  return { refused: encoding === 'utf-8' && looksLikeUtf16(read) ? 'utf16' : 'binary', line };
}

/** Reads a shell's file or pipe, whose string holds bytes (`engine/go/bytes.ts`). */
export function decodeContent(content: string): DecodedBytes {
  // oxlint-disable-next-line no-control-regex -- a text has no zeros
  const isPlain = !/^\uFEFF|[\0\udc80-\udcff]|\r(?!\n)/u.test(content);
  return isPlain ? { text: content } : decodeBytes(toBytes(content));
}
