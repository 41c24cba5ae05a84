import { isUtf8 } from 'node:buffer';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { decodeManifest, notText } from '../../kubectl/manifest/decodeManifest.ts';
import { UsageError } from '../Subcommand.ts';

/** Yields the lines of a text. */
export async function* textLines(text: string): AsyncGenerator<string, undefined> {
  yield* text.replace(/\r?\n$/, '').split(/\r\n?|\n/);
}

/** Returns the lines of a script file. Refuses all of it unless it is UTF-8 or UTF-16. */
export function fileLines(name: string, bytes: Uint8Array): AsyncIterator<string, undefined> {
  const decoded = decodeManifest(bytes);
  if ('text' in decoded) return textLines(decoded.text);
  if (decoded.refused === 'tooLarge') throw new UsageError(`${name} is larger than 10 MB`);
  throw new UsageError(notText(name, 'line' in decoded ? decoded.line : 1));
}

/** Yields the lines of a pipe as they arrive, and throws at the first that is not UTF-8. */
export async function* pipeLines(pipe: Readable): AsyncGenerator<string, undefined> {
  const input = pipe.setEncoding('latin1');
  let number = 0;
  for await (const line of createInterface({ input, crlfDelay: Infinity })) {
    const bytes = Buffer.from(line, 'latin1');
    number++;
    if (!isUtf8(bytes)) throw new UsageError(`STDIN:${number}: not a text in UTF-8`);
    yield bytes.toString().replace(/^\uFEFF/, '');
  }
}
