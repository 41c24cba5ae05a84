import { CST, Lexer } from 'yaml';
import { isUtf8, toBytes } from '../../go/bytes.ts';
import type { DecodedBytes } from '../../shell/text/decodeBytes.ts';
import { decodeContent, encodingOf, lossyText } from '../../shell/text/decodeBytes.ts';

/**
 * Reads a manifest like `decodeContent`, but allows any encoding in comments, as `kubectl -f` does.
 * kubectl stores U+FFFD for such bytes in a value; here that line is refused. After a byte order
 * mark, kubectl refuses them in comments too.
 */
export function decodeManifest(content: string): DecodedBytes {
  const strict = decodeContent(content);
  if ('text' in strict || strict.refused !== 'encoding') return strict;
  const source = content.includes('\n') ? content : content.replaceAll('\r', '\n');
  const bytes = toBytes(source);
  if (source.startsWith('\uFEFF') || encodingOf(bytes) !== 'utf-8') return strict;
  let line = 1;
  let isScalar = false;
  for (const token of new Lexer().lex(source)) {
    const isComment = !isScalar && token.startsWith('#');
    const lines = token.split('\n');
    const invalid = isComment ? -1 : lines.findIndex((part) => !isUtf8(part));
    if (invalid >= 0) return { refused: 'encoding', line: line + invalid };
    line += lines.length - 1;
    isScalar = token === CST.SCALAR;
  }
  return { text: lossyText(bytes) };
}
