import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { hashHex, hashString } from '../../../engine/sim/hash.ts';
import { Database } from '../../../protocol/Database.ts';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';
import { notesDocument } from './kinds.ts';

vi.setConfig({ testTimeout: 60_000 });

const sample = (name: string): string =>
  readFileSync(new URL(`../../../../e2e/recordings/released/${name}`, import.meta.url), 'utf8');

const RECORDING = sample('1.1.0.recording.json');
const RECORDED = sample('1.1.0.lecture.yaml');
const LECTURE = sample('b1485f92.lecture.yaml');
const LESSON = sample('b1485f92.lesson.yaml');

const FORMER = {
  'kubarium.lectures.1': JSON.stringify([LECTURE, RECORDED, 'chapters: [']),
  'kubarium.recording.1': RECORDING,
  'kubarium.courses.1': JSON.stringify([{ folder: { 'a.yaml': LESSON }, url: 'a.yaml' }]),
  'kubarium.draft.1': 'title: Unfinished',
  'kubarium.notes.1': 'Speak slowly.',
};

const MIGRATED = [
  ['lecture', LECTURE],
  ['lecture', RECORDED, RECORDING],
  ['draft', 'chapters: ['],
  ['course', LESSON],
  ['draft', 'title: Unfinished'],
  ['notes', 'Speak slowly.'],
];

async function load() {
  vi.resetModules();
  await (await import('./loadDocuments.ts')).loadDocuments();
  const { useDocuments, listTrash } = await import('./documents.ts');
  const all = [...useDocuments.getState(), ...(await listTrash())];
  return all.map(({ kind, files }) => [kind, ...files.map(({ content }) => content)]);
}

it('moves everything that 1.1.0 stored, and removes the old keys', async () => {
  const { local } = stubBrowserStorage(FORMER);
  await load();
  expect([local.size, await load()]).toEqual([0, MIGRATED]);
  expect((await import('./documents.ts')).documentsOf('course')[0]!.url).toBe('a.yaml');
});

it('lists the documents and keeps the old keys while storage is full', async () => {
  const browser = stubBrowserStorage(FORMER);
  const makeRoom = browser.fill();
  expect([await load(), Object.fromEntries(browser.local)]).toEqual([MIGRATED, FORMER]);
  makeRoom();
  expect([await load(), browser.local.size]).toEqual([MIGRATED, 0]);
});

it('keeps the old keys if a write succeeds but cannot be read back', async () => {
  const { local } = stubBrowserStorage(FORMER);
  const update = vi.spyOn(Database.prototype, 'update').mockResolvedValue();
  onTestFinished(() => update.mockRestore());
  await load();
  expect(Object.fromEntries(local)).toEqual(FORMER);
});

it('leaves a corrupted key as it is, and keeps both versions when 1.1.0 writes again', async () => {
  const { local } = stubBrowserStorage({ 'kubarium.courses.1': '[{', 'kubarium.draft.1': 'one' });
  await load();
  local.set('kubarium.draft.1', 'two');
  expect((await load()).map(([, text]) => text)).toEqual(['one', 'two']);
  expect(await (await import('./documents.ts')).listTrash()).toEqual([]);
  expect([...local]).toEqual([
    ['kubarium.courses.1', '[{'],
    ['kubarium.courses.1.reported', '1'],
  ]);
});

it('does not bring back a deleted recording whose key 1.5 had left after moving it', async () => {
  const { local } = stubBrowserStorage({
    'kubarium.recording.1': RECORDING,
    'kubarium.recording.1.moved': hashHex(hashString(RECORDING)),
    'kubarium.recording.1.version': 'week/1',
  });
  expect([await load(), local.size]).toEqual([[], 0]);
});

it('lists a recording that 1.1.0 changed after its move beside the moved one', async () => {
  const { local } = stubBrowserStorage({ 'kubarium.recording.1': RECORDING });
  await load();
  local.set('kubarium.recording.1', JSON.stringify({ ...JSON.parse(RECORDING), title: 'Later' }));
  local.set('kubarium.recording.1.moved', hashHex(hashString(RECORDING)));
  expect([await load(), local.size]).toEqual([
    [
      ['lecture', RECORDING],
      ['lecture', expect.stringContaining('"Later"')],
    ],
    0,
  ]);
});

it('keeps a key that is written again while its documents are being stored', async () => {
  const { local } = stubBrowserStorage({ 'kubarium.draft.1': 'one' });
  const { update } = Database.prototype;
  const spy = vi.spyOn(Database.prototype, 'update').mockImplementationOnce(function (
    this: Database,
    change,
  ) {
    local.set('kubarium.draft.1', 'two');
    return update.call(this, change);
  });
  onTestFinished(() => spy.mockRestore());
  await load();
  expect((await load()).map(([, text]) => text)).toEqual(['one', 'two']);
});

it('reports a corrupted key only at the first load', async () => {
  stubBrowserStorage({ 'kubarium.courses.1': '[{' });
  for (const problems of [['damaged'], []]) {
    await load();
    expect((await import('../kit/storage.ts')).useStorageProblems.getState()).toEqual(problems);
  }
});

it('keeps the edits and deletions that follow a migration on full storage', async () => {
  const browser = stubBrowserStorage({ 'kubarium.notes.1': 'old', 'kubarium.draft.1': 'large' });
  const makeRoom = browser.fill();
  await load();
  const tab = await import('./documents.ts');
  tab.saveDocument(notesDocument('edited'));
  await tab.eraseFromTrash([tab.deleteDocument('draft', 'migrated')!.id]);
  expect(browser.local.size).toBe(2);
  makeRoom();
  await tab.storeDocuments();
  await tab.readDocuments();
  expect([browser.local.size, await load()]).toEqual([0, [['notes', 'edited']]]);
});
