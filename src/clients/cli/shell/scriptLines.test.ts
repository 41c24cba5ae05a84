import { Readable } from 'node:stream';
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

it('refuses another encoding at its line', async () => {
  await expect(all(pipe(cp949('true\necho 한\n')))).rejects.toThrow('STDIN:2: not a text in UTF-8');
});
