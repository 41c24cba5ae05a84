import { PassThrough, Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { cp949, savedForms } from '../../../tooling/testing/savedForms.ts';
import { pipeLines } from './scriptLines.ts';

const pipe = (...chunks: Buffer[]) => pipeLines(Readable.from(chunks, { objectMode: false }));

async function all(lines: AsyncIterator<string, undefined>): Promise<string[]> {
  const { value } = await lines.next();
  return value === undefined ? [] : [value, ...(await all(lines))];
}

it('reads a pipe in every saved form, also when a character is split', async () => {
  for (const bytes of savedForms('set -e\necho 한\n'))
    expect(await all(pipe(bytes.subarray(0, -3), bytes.subarray(-3)))).toEqual([
      'set -e',
      'echo 한',
    ]);
});

it('names UTF-16 without a mark, and lets the shell destroy the open pipe', async () => {
  const open = new PassThrough();
  open.write(Buffer.from('echo a\n', 'utf16le'));
  await expect(all(pipeLines(open))).rejects.toThrow('STDIN:1: UTF-16 without a byte order mark');
  // An unhandled error of the pipe would fail the run.
  open.destroy();
  await new Promise(setImmediate);
});

it('refuses another encoding at its line', async () => {
  await expect(all(pipe(cp949('true\necho 한\n')))).rejects.toThrow('STDIN:2: not a text in UTF-8');
});
