import { beforeEach, describe, expect, it, vi } from 'vitest';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';
import { contentOf, courseDocument, lectureDocument, textDocument } from './kinds.ts';
import type { DocumentKind, NewDocument } from './SavedDocument.ts';
// Compiling the parser must not count toward the first test's time.
import './withKey.ts';

beforeEach(() => void stubBrowserStorage());

const source = (name: string, id = 'week'): string => `id: ${id} # kept\ntitle: ${name}\n`;
const version = (name: string, kind: DocumentKind = 'lecture', key = 'week') =>
  textDocument({ kind, key, name }, source(name, key));
const backedUp = (document: NewDocument, at = 1) => ({ ...document, id: document.name, at });

async function openTab() {
  vi.resetModules();
  const code = {
    ...(await import('./documents.ts')),
    ...(await import('./importDocuments.ts')),
    ...(await import('./chooseCopy.ts')),
    ...(await import('./copyStore.ts')),
  };
  await code.readDocuments();
  const listed = () => code.useDocuments.getState().map(({ key, name }) => `${key} ${name}`);
  return {
    ...code,
    state: async () => [listed().sort(), (await code.listTrash()).map(({ name }) => name)],
  };
}

type Tab = Awaited<ReturnType<typeof openTab>>;

async function storedState(tab: Tab) {
  await tab.storeDocuments();
  return (await openTab()).state();
}

const WAYS: Readonly<Record<string, (tab: Tab, document: NewDocument) => unknown>> = {
  'a file or link': (tab, document) => tab.importDocument(document),
  'a URL': (tab, document) => tab.importDocument({ ...document, url: 'week.yaml' }),
  'an older backup': (tab, document) => tab.mergeDocuments([backedUp(document)]),
  'a newer backup': (tab, document) => tab.mergeDocuments([backedUp(document, 8e15)]),
  'the trash': (tab, document) =>
    tab.restoreDocument(
      tab.putInTrash({ ...backedUp(document), removed: { at: 2, reason: 'deleted' } }),
    ),
};

const BOTH = [['week Mine', 'week-2 Theirs'], []];

describe.each(['lecture', 'course', 'experiment', 'draft', 'notes'] as const)('%s', (kind) => {
  it.each(Object.entries(WAYS))("from %s is listed once, beside the user's own", async (_, add) => {
    const tab = await openTab();
    tab.saveDocument(version('Mine', kind));
    for (const name of ['Theirs', 'Theirs']) await add(tab, version(name, kind));
    expect(tab.useCopies.getState().asked).toEqual([`${kind}/week-2`]);
    expect(await storedState(tab)).toEqual(BOTH);
  });

  it("replaces the user's own only on request, which can be undone", async () => {
    const tab = await openTab();
    tab.saveDocument(version('Mine', kind));
    const copy = tab.importDocument(version('Theirs', kind));
    tab.replaceOriginal(copy, {});
    expect(contentOf(tab.findDocument(kind, 'week'))).toBe(source('Theirs'));
    // The URL of the open copy has the numbered id.
    expect(tab.importDocument(copy).key).toBe('week');
    expect(await storedState(tab)).toEqual([['week Theirs'], ['Mine']]);
    tab.useCopies.getState().notice!.undo!();
    expect(await storedState(tab)).toEqual(BOTH);
  });
});

it('gives a lecture and its recording the numbered id', async () => {
  const tab = await openTab();
  const lecture = (name: string, id: string) =>
    lectureDocument({ key: id, name }, source(name, id), JSON.stringify({ id, name }));
  tab.saveDocument(version('Mine'));
  expect(tab.importDocument(lecture('Theirs', 'week'))).toMatchObject(lecture('Theirs', 'week-2'));
  const quoted = lectureDocument({ key: 'week', name: 'Third' }, source('Third', '"week"'));
  expect(contentOf(tab.importDocument(quoted))).toBe(source('Third', 'week-3'));
  const longest = 'a'.repeat(63);
  const keys = ['A', 'B', 'B'].map((name) => tab.importDocument(lecture(name, longest)).key);
  expect(keys).toEqual([longest, `${'a'.repeat(58)}-2`, `${'a'.repeat(58)}-2`]);
});

it('finds a copy again after one with a lower number was deleted, and asks until it is answered', async () => {
  const tab = await openTab();
  for (const name of ['Mine', 'Second', 'Third']) tab.importDocument(version(name));
  tab.deleteDocument('lecture', 'week-2');
  tab.keepBoth(tab.findDocument('lecture', 'week-3')!);
  tab.dismissCopies();
  expect(tab.importDocument(version('Third')).key).toBe('week-3');
  expect(tab.useCopies.getState().asked).toEqual([]);
});

it('takes a lecture with and without its recording for the same one', async () => {
  const tab = await openTab();
  const recorded = lectureDocument({ key: 'week', name: 'A' }, source('A'), '{"id":"week"}');
  tab.importDocument(version('A'));
  await tab.mergeDocuments([backedUp(recorded)]);
  expect(tab.importDocument(version('A')).files).toEqual(recorded.files);
  expect(await storedState(tab)).toEqual([['week A'], []]);
});

it('takes a lesson in a link and in a file for the same one', async () => {
  const tab = await openTab();
  for (const file of ['lesson.yaml', 'week.yaml'])
    tab.importDocument(courseDocument({ key: 'week', name: 'A' }, { [file]: source('A') }));
  expect(await storedState(tab)).toEqual([['week A'], []]);
});

it('updates a hosted course from its URL, under the key that it has here', async () => {
  const tab = await openTab();
  tab.saveDocument(version('Mine', 'course'));
  for (const name of ['Typo', 'Fixed'])
    tab.importDocument({ ...version(name, 'course'), url: 'week/' });
  expect(await storedState(tab)).toEqual([['week Mine', 'week-2 Fixed'], ['Typo']]);
});

it('leaves the documents of a backup their keys where it can, and says which have moved', async () => {
  const tab = await openTab();
  tab.saveDocument(version('Mine', 'course'));
  const backup = [version('A', 'course'), version('B', 'course', 'week-2')].map((one) =>
    backedUp(one),
  );
  const moved = [[backup[0], 'week-3']];
  expect(await tab.mergeDocuments(backup)).toEqual({ added: 2, moved });
  expect(await tab.mergeDocuments(backup)).toEqual({ added: 0, moved });
});

it.each(['week', 'week-2'])(
  'trashes a stale hosted course that a backup has as %s',
  async (key) => {
    const tab = await openTab();
    tab.importDocument({ ...version('Live', 'course'), url: 'week/' });
    const stale = backedUp({ ...version('Stale', 'course', key), url: 'week/' });
    const moved = key === 'week' ? [] : [[stale, 'week']];
    for (const added of [1, 0]) expect(await tab.mergeDocuments([stale])).toEqual({ added, moved });
    expect(await storedState(tab)).toEqual([['week Live'], ['Stale']]);
  },
);

it.each(Object.entries(WAYS))(
  'lists lectures from %s that differ only in their IDs',
  async (_, add) => {
    const tab = await openTab();
    const keys = ['week-1', 'week-2', 'week1', 'week2'];
    for (const key of keys) await add(tab, { ...version('A', 'lecture', key), name: key });
    expect(await storedState(tab)).toEqual([keys.map((key) => `${key} ${key}`), []]);
  },
);

it.each(['an older backup', 'the trash'])('gives a document from %s its free key', async (way) => {
  for (const [own, other] of [
    ['week', 'week-2'],
    ['week-2', 'week'],
  ] as const) {
    stubBrowserStorage();
    const tab = await openTab();
    tab.saveDocument(version('A', 'lecture', own));
    await WAYS[way]!(tab, version('A', 'lecture', other));
    expect(await storedState(tab)).toEqual([['week A', 'week-2 A'], []]);
  }
});

it('keeps the edits that were made between replacing and undoing', async () => {
  const tab = await openTab();
  tab.saveDocument(version('Mine'));
  tab.replaceOriginal(tab.importDocument(version('Theirs')), {});
  tab.saveDocument(version('Edited'));
  tab.useCopies.getState().notice!.undo!();
  expect(contentOf(tab.findDocument('lecture', 'week-2'))).toBe(source('Edited', 'week-2'));
  expect(await storedState(tab)).toEqual([['week Mine', 'week-2 Edited'], []]);
});

it('swaps other notes with those of the presenter view', async () => {
  const tab = await openTab();
  tab.saveDocument(version('Mine', 'notes', 'presenter'));
  tab.swapNotes(tab.importDocument(version('Theirs', 'notes', 'presenter')));
  expect(await storedState(tab)).toEqual([['presenter Theirs', 'presenter-2 Mine'], []]);
  tab.deleteDocument('notes', 'presenter');
  tab.swapNotes(tab.findDocument('notes', 'presenter-2')!);
  expect(await storedState(tab)).toEqual([['presenter Mine'], ['Theirs']]);
});
