import { fromBytes } from '../../go/bytes.ts';

/** Node and all browsers have it; the engine is compiled without their types. */
declare const TextDecoder: new (
  encoding: 'utf-8' | 'euc-kr',
  options: { fatal: true },
) => { decode(bytes: Uint8Array): string };

/** A file's text, or why it has none; `line` is the first line that cannot be read. */
export type DecodedBytes =
  | { readonly text: string }
  | { readonly refused: 'binary' | 'encoding'; readonly line: number };

/** Number of bytes in which UTF-16 without a mark is looked for. */
const LOOK = 4096;

/** Without a mark, UTF-16 needs this share of ASCII characters. Korean prose has a fifth. */
const ASCII_SHARE = 0.1;

// oxlint-disable-next-line no-control-regex -- texts have none of these
const CONTROL = /[\0-\x08\x0e-\x1a]/;
const LONE_SURROGATE = /[\ud800-\udfff]/u;

type ByteOrder = 'little' | 'big';

function markedOrder([first, second]: Uint8Array): ByteOrder | undefined {
  if (first === 0xff && second === 0xfe) return 'little';
  return first === 0xfe && second === 0xff ? 'big' : undefined;
}

/** Returns the characters of UTF-16. A last single byte becomes a lone surrogate. */
function fromUtf16(bytes: Uint8Array, order: ByteOrder): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const units = new Uint16Array(bytes.length >> 1).map((_, i) =>
    view.getUint16(2 * i, order === 'little'),
  );
  let text = '';
  for (let i = 0; i < units.length; i += LOOK)
    text += String.fromCharCode(...units.subarray(i, i + LOOK));
  return bytes.length % 2 === 0 ? text : `${text}\udc00`;
}

/** Returns the byte order of UTF-16, from its mark or from the zeros of its ASCII characters. */
export function utf16Order(bytes: Uint8Array): ByteOrder | undefined {
  const head = bytes.subarray(0, LOOK);
  const marked = markedOrder(head);
  if (marked || !head.includes(0)) return marked;
  // PowerShell's `>>` appends UTF-16 to lines of UTF-8. Such a file is neither.
  const beforeZero = head.subarray(0, Math.max(0, head.indexOf(0) - 1));
  if (/.{4}\n/s.test(fromUtf8(beforeZero) ?? '')) return undefined;
  const asciiIn = (order: ByteOrder): number => {
    const text = fromUtf16(head, order);
    return CONTROL.test(text) ? 0 : text.replace(/[^\t\n\r -~]/g, '').length / text.length;
  };
  const [little, big] = [asciiIn('little'), asciiIn('big')];
  if (Math.max(little, big) < ASCII_SHARE) return undefined;
  return little >= big ? 'little' : 'big';
}

function fromUtf8(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * Returns the text of bytes that are Korean in CP949, for display only: browsers know all of its
 * syllables, and Node only the 2,350 common ones.
 */
export function fromCp949(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder('euc-kr', { fatal: true }).decode(bytes);
    return /[ㄱ-ㅣ가-힣]/.test(text) && !/[\x80-\x9f]/.test(text) ? text : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Reads the bytes of a user's file: UTF-8 or UTF-16, with or without a byte order mark. Line ends
 * stay, except that a text with only carriage returns gets line feeds.
 */
export function decodeBytes(bytes: Uint8Array): DecodedBytes {
  const order = utf16Order(bytes);
  const valid = order ? undefined : fromUtf8(bytes);
  const text = order ? fromUtf16(bytes, order).replace(/^\uFEFF/, '') : (valid ?? fromBytes(bytes));
  const zero = text.indexOf('\0');
  const invalid = valid === undefined ? text.search(LONE_SURROGATE) : -1;
  if (zero < 0 && invalid < 0)
    return { text: text.includes('\n') ? text : text.replaceAll('\r', '\n') };
  const first = Math.min(...[zero, invalid].filter((at) => at >= 0));
  const line = text.slice(0, first).split(/\r\n?|\n/).length;
  return { refused: zero < 0 ? 'encoding' : 'binary', line };
}
