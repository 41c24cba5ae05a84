import { CST, Lexer } from 'yaml';
import { isUtf8, toBytes } from '../../go/bytes.ts';
import type { DecodedBytes } from '../../shell/text/decodeBytes.ts';
import { fromCp949, utf16Order } from '../../shell/text/decodeBytes.ts';
import { decodeContent } from './decodeFile.ts';
import { lineOf } from './readManifest.ts';

/**
 * Bytes that are not UTF-8, and the characters that Hangul in CP949 becomes when it happens to be
 * valid UTF-8: 체크 would be stored as üũ.
 */
const MISREAD = /[\udc80-\udcff\u00a1-\u023f]/u;

/** Tokens that the lexer adds, which are not part of the text. */
const MARKERS: ReadonlySet<string> = new Set([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR]);

function legible(comment: string): string {
  if (!MISREAD.test(comment) || (isUtf8(comment) && /[가-힣]/.test(comment))) return comment;
  return fromCp949(toBytes(comment)) ?? comment.replace(/[\udc80-\udcff]/gu, '\uFFFD');
}

/**
 * Reads a manifest like `decodeContent`, but allows any encoding in comments, as `kubectl -f` does.
 * kubectl stores U+FFFD for such bytes in a value; here that line is refused. After a byte order
 * mark, kubectl refuses them in comments too.
 */
export function decodeManifest(content: string): DecodedBytes {
  const strict = decodeContent(content);
  if ('text' in strict || strict.refused === 'binary') return strict;
  if (content.startsWith('\uFEFF') || utf16Order(toBytes(content))) return strict;
  const source = content.includes('\n') ? content : content.replaceAll('\r', '\n');
  let text = '';
  let isScalar = false;
  for (const token of new Lexer().lex(source)) {
    if (!isScalar && MARKERS.has(token)) {
      isScalar = token === CST.SCALAR;
      continue;
    }
    const isComment = !isScalar && token.startsWith('#');
    const misread = isComment ? -1 : token.search(MISREAD);
    if (misread >= 0)
      return { refused: 'encoding', line: lineOf(text + token, text.length + misread) };
    text += isComment ? legible(token) : token;
    isScalar = false;
  }
  return { text };
}
