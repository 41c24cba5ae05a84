import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { MAX_FILES } from '../../../../engine/shell/fileNames.ts';
import { FIRST_FILES } from '../../../base/stores/editorStore.ts';
import {
  formerNamesOf,
  restoreTerminalFiles,
  sourcesOf,
} from '../../../base/stores/terminalFiles.ts';
import { releasedSample } from '../../../../tooling/testing/releasedSample.ts';
import type { BackupEntry, VisitEntry } from './BackupEntry.ts';
import { readBackup, writeBackup } from './backupFile.ts';
import { withinFileLimit } from './fileLimit.ts';

const ROW = { id: 'a', at: 1, touched: true, selected: '', history: [], namespaces: {} };

/** A visit with the two examples and this many other files, of which one is binary. */
function visit(count: number): VisitEntry {
  const own = Array.from({ length: count - 1 }, (_, i) => ({
    id: i + 3,
    name: `f${i}`,
    text: '한\r\n',
  }));
  const binaries = [['__proto__', '\0\udcfe']] as const;
  return { is: 'visit', row: ROW, files: { files: [...FIRST_FILES, ...own], active: 1, binaries } };
}

function folder(count: number): BackupEntry {
  const files = Array.from({ length: count }, (_, i) => ({ name: `f${i}`, content: '' }));
  return { is: 'document', document: { id: 'b', kind: 'file', key: 'k', name: 'n', at: 1, files } };
}

const filesIn = (entry: BackupEntry): readonly unknown[] =>
  entry.is === 'visit' ? [...entry.files!.files, ...entry.files!.binaries] : entry.document.files;

const around = (entry: unknown): string => `kubarium-backup-1\n${JSON.stringify(entry)}\nend 1\n`;

it('reads what it wrote, at the file limit, also after the browser has decompressed it', async () => {
  const entries = [visit(MAX_FILES), folder(MAX_FILES)];
  const backup = await writeBackup(entries);
  expect(await readBackup(backup)).toEqual(entries);
  expect(await readBackup(new Blob([gunzipSync(await backup.arrayBuffer())]))).toEqual(entries);
  await expect(readBackup(backup.slice(0, -20))).rejects.toMatchObject({ code: 'corrupted' });
});

it.each([visit, folder])('splits work above the file limit, and loses no file', async (make) => {
  const parts = await readBackup(await writeBackup([make(MAX_FILES + 1)]));
  expect(parts).toHaveLength(2);
  expect(parts.flatMap(filesIn)).toEqual(filesIn(make(MAX_FILES + 1)));
});

it('remembers what a file was made from and called, so that sharing still leaves out copies of secrets', async () => {
  const terminal = {
    sources: new Map([['copy', ['.env']]]),
    formerNames: new Map([['__proto__', ['old']]]),
  };
  const backup = await writeBackup([{ ...visit(1), files: { ...visit(1).files!, terminal } }]);
  const [restored] = (await readBackup(backup)) as VisitEntry[];
  restoreTerminalFiles(restored!.files!.terminal!);
  expect([sourcesOf('copy'), formerNamesOf('__proto__')]).toEqual([['.env'], ['old']]);
});

it('knows the sources of files in every part of a split visit', () => {
  const terminal = { sources: new Map([['copy', ['.env']]]) };
  const whole = visit(MAX_FILES + 1);
  const parts = withinFileLimit({ ...whole, files: { ...whole.files!, terminal } }) as VisitEntry[];
  expect(parts.map(({ files }) => files!.terminal)).toEqual([terminal, terminal]);
});

it('writes and reads up to the same size', async () => {
  const { length } = around(visit(2));
  const backup = await writeBackup([visit(2)], length);
  expect(await readBackup(backup, length)).toHaveLength(1);
  await expect(writeBackup([visit(2)], length - 1)).rejects.toMatchObject({ code: 'tooLarge' });
  await expect(readBackup(backup, length - 1)).rejects.toMatchObject({ code: 'tooLarge' });
});

it.each([
  ['an empty file', '', 'other', 1],
  ['a manifest', 'kind: Pod\n', 'other', 0],
  ['a later format', 'kubarium-backup-2\n', 'newer', 0],
  ['a missing end', around(visit(1)).replace('end 1\n', ''), 'corrupted', 3],
  ['a missing line', 'kubarium-backup-1\nend 1\n', 'corrupted', 2],
  ['a wrong type', around({ is: 'visit', row: { ...ROW, summary: {} } }), 'corrupted', 2],
  ['an unknown kind', around(folder(1)).replace('"file"', '"song"'), 'corrupted', 2],
  ['a cluster with too many files', around(visit(MAX_FILES + 1)), 'tooManyFiles', 2],
  ['a folder with too many files', around(folder(MAX_FILES + 1)), 'tooManyFiles', 2],
])('refuses %s', async (_, text, code, line) => {
  await expect(readBackup(new Blob([text]))).rejects.toMatchObject({ code, line });
});

it('reads which names the page has chosen in a backup of 1.4.1', async () => {
  const entries = await readBackup(new Blob([new Uint8Array(releasedSample('1.4.1.backup.gz'))]));
  expect(
    entries.flatMap((entry) => (entry.is === 'visit' && entry.files?.files) || []),
  ).toContainEqual(expect.objectContaining({ name: 'note.yaml', autoName: 'note.yaml' }));
});
