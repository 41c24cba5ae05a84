import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { fileLines, pipeLines } from './scriptLines.ts';

const SCRIPT = '\uFEFFset -e\r\necho 한\r\n';
const CP949 = Buffer.from('true\necho \xc7\xd1\n', 'latin1');

const pipe = (...chunks: Buffer[]) => pipeLines(Readable.from(chunks, { objectMode: false }));

async function all(lines: AsyncIterator<string, undefined>): Promise<string[]> {
  const { value } = await lines.next();
  return value === undefined ? [] : [value, ...(await all(lines))];
}

it('reads UTF-8 and UTF-16 without the byte order mark', async () => {
  const bytes = Buffer.from(SCRIPT);
  for (const lines of [
    fileLines('a.sh', bytes),
    fileLines('a.sh', Buffer.from(SCRIPT, 'utf16le')),
    pipe(bytes.subarray(0, -3), bytes.subarray(-3)),
  ])
    expect(await all(lines)).toEqual(['set -e', 'echo 한']);
});

it('refuses another encoding at its line', async () => {
  expect(() => fileLines('a.sh', CP949)).toThrow('a.sh:2: not a text in UTF-8 or UTF-16');
  await expect(all(pipe(CP949))).rejects.toThrow('STDIN:2: not a text in UTF-8');
});
