import fc from 'fast-check';
import { beforeEach, expect, it, vi } from 'vitest';
import { breakRecord, stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';
import { contentOf, textDocument } from './kinds.ts';
import type { DocumentKind, SavedDocument } from './SavedDocument.ts';
import { DOCUMENT_KINDS } from './SavedDocument.ts';
// Compiling the parser must not count toward the first test's time.
import './withKey.ts';

let browser: ReturnType<typeof stubBrowserStorage>;
beforeEach(() => void (browser = stubBrowserStorage()));

const version = (text: string, kind: DocumentKind = 'lecture') =>
  textDocument({ kind, key: 'week', name: 'Week' }, text);
const textsOf = (all: readonly SavedDocument[]) => all.map((one) => contentOf(one));

async function openTab() {
  vi.resetModules();
  const code = {
    ...(await import('./documents.ts')),
    ...(await import('./chooseCopy.ts')),
    ...(await import('./importDocuments.ts')),
  };
  await code.readDocuments();
  const all = async () => [...code.useDocuments.getState(), ...(await code.listTrash())];
  return { ...code, all, texts: async () => textsOf(await all()) };
}

type Tab = Awaited<ReturnType<typeof openTab>>;

async function reload(tab: Tab): Promise<Tab> {
  await tab.storeDocuments();
  return openTab();
}

it('keeps no earlier version of an edit, or of an import that changes nothing', async () => {
  const tab = await openTab();
  for (const text of ['a', 'ab', 'abc']) {
    tab.saveDocument(version(text));
    // The next edit comes while this one is being written.
    await Promise.resolve();
  }
  tab.importDocument(version('abc'));
  expect(await (await reload(tab)).texts()).toEqual(['abc']);
});

it.each(['current', 'trash'])(
  'lists the others if a record in %s cannot be read',
  async (store) => {
    const tab = await openTab();
    for (const kind of ['lecture', 'draft'] as const) tab.saveDocument(version(kind, kind));
    if (store === 'trash') tab.deleteDocument('draft', 'week');
    const key = store === 'trash' ? tab.deleteDocument('lecture', 'week')!.id : 'lecture/week';
    await tab.storeDocuments();
    const repair = breakRecord(store, key);
    expect(await (await openTab()).texts()).toEqual(['draft']);
    repair();
    expect(new Set(await (await openTab()).texts())).toEqual(new Set(['draft', 'lecture']));
  },
);

it('keeps the version of another tab that this one has not seen', async () => {
  const [first, second] = [await openTab(), await openTab()];
  first.saveDocument(version('first'));
  await first.storeDocuments();
  second.saveDocument(version('second'));
  expect(await (await reload(second)).texts()).toEqual(['second', 'first']);
});

it('erases from the trash while storage is full', async () => {
  const tab = await openTab();
  const { id } = tab.keepInTrash(version('large', 'file'), 'deleted');
  await tab.storeDocuments();
  browser.fill();
  tab.saveDocument(version('unsaved'));
  await tab.eraseFromTrash([id]);
  expect([await tab.texts(), await (await openTab()).texts()]).toEqual([['unsaved'], []]);
  expect(browser.isAskingToLeave()).toBe(true);
});

it('lets the user leave when only the copy of a link could not be stored', async () => {
  const tab = await openTab();
  browser.fill();
  tab.importDocument(version('linked'));
  expect([await tab.storeDocuments(), browser.isAskingToLeave()]).toEqual([false, false]);
});

const ACTIONS = [
  'edit',
  'edit',
  'import',
  'replace',
  'delete',
  'restore',
  'refresh',
  'reload',
  'backUp',
  'merge',
  'full',
] as const;

it('loses nothing in random sequences of two tabs, for any kind', async () => {
  const step = fc.tuple(fc.nat(1), fc.nat(1), fc.constantFrom(...ACTIONS));
  const kinds = fc.shuffledSubarray([...DOCUMENT_KINDS], { minLength: 2, maxLength: 2 });
  const sequences = fc.asyncProperty(
    kinds,
    fc.array(step, { maxLength: 40, size: 'max' }),
    async (two, steps) => {
      browser = stubBrowserStorage();
      const tabs = [await openTab(), await openTab()];
      const made: string[] = [];
      const make = (): string => made[made.push(`<${made.length}>`) - 1]!;
      let backup: readonly SavedDocument[] = [];
      for (const [number, which, action] of steps) {
        const [tab, kind] = [tabs[number]!, two[which]!];
        const edit = () =>
          tab.saveDocument(
            version((contentOf(tab.findDocument(kind, 'week')) ?? '') + make(), kind),
          );
        await {
          edit,
          import: () => tab.importDocument(version(make(), kind)),
          replace: () => tab.replaceOriginal(tab.importDocument(version(make(), kind)), {}),
          delete: () => tab.deleteDocument(kind, 'week'),
          restore: async () => (await tab.listTrash()).slice(0, 1).forEach(tab.restoreDocument),
          refresh: tab.readDocuments,
          reload: async () => (tabs[number] = await reload(tab)),
          backUp: async () => (backup = await tab.all()),
          merge: () => tab.mergeDocuments(backup),
          async full() {
            for (const one of tabs) await one.storeDocuments();
            const makeRoom = browser.fill();
            edit();
            await tab.storeDocuments().finally(makeRoom);
          },
        }[action]();
      }
      await tabs[0]!.storeDocuments();
      const everything = await (await reload(tabs[1]!)).all();
      stubBrowserStorage();
      const elsewhere = await openTab();
      await elsewhere.mergeDocuments(everything);
      const found = (await (await reload(elsewhere)).texts()).join();
      expect(made.filter((text) => !found.includes(text))).toEqual([]);
    },
  );
  await fc.assert(sequences, { seed: 1, numRuns: 60 });
}, 60_000);
