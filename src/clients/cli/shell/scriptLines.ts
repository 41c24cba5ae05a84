import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { decodeBytes, encodingOf } from '../../../engine/shell/text/decodeBytes.ts';
import { notText } from '../../../engine/kubectl/manifest/decodeFile.ts';
import { UsageError } from '../Subcommand.ts';
import { userText } from '../userText.ts';

/** Yields the lines of a text. */
export async function* textLines(text: string): AsyncGenerator<string, undefined> {
  yield* text.replace(/\r?\n$/, '').split(/\r\n?|\n/);
}

/** Yields the lines of a pipe as they arrive, and throws at the first that is no text. UTF-16 is read to its end first. */
export async function* pipeLines(pipe: Readable): AsyncGenerator<string, undefined> {
  const chunks = pipe[Symbol.asyncIterator]() as AsyncIterableIterator<Buffer>;
  const first = ((await chunks.next()).value as Buffer | undefined) ?? Buffer.alloc(0);
  async function* all(): AsyncGenerator<Buffer> {
    yield first;
    yield* chunks;
  }
  if (encodingOf(first) !== 'utf-8') return yield* textLines(await userText('STDIN', all()));
  const input = Readable.from(all(), { objectMode: false, encoding: 'latin1' });
  const lines = createInterface({ input, crlfDelay: Infinity });
  // The shell destroys the pipe when it ends before its input.
  for (const emitter of [input, lines]) emitter.on('error', () => undefined);
  let number = 0;
  for await (const line of lines) {
    const decoded = decodeBytes(Buffer.from(line, 'latin1'));
    number++;
    if ('refused' in decoded) throw new UsageError(notText('STDIN', { ...decoded, line: number }));
    yield decoded.text;
  }
  return undefined;
}
