import { beforeEach, expect, it, vi } from 'vitest';
import { stubBrowserStorage } from '../../../../tooling/testing/stubBrowserStorage.ts';
import { contentOf, draftDocument } from '../../../base/documents/kinds.ts';

vi.mock('../coursePage.ts', () => ({ showIndex: () => undefined }));
vi.mock('../../../base/stores/viewStore.ts', () => ({ setPresenting: () => undefined }));

beforeEach(() => void stubBrowserStorage());

async function openTab() {
  vi.resetModules();
  const code = {
    ...(await import('./draft.ts')),
    ...(await import('../../../base/documents/documents.ts')),
  };
  await code.readDocuments();
  return { ...code, drafts: () => code.documentsOf('draft').map((draft) => contentOf(draft)) };
}

it('keeps every draft that was edited, and no text that was only opened', async () => {
  const tab = await openTab();
  tab.editLesson('copy');
  tab.setDraft('first');
  tab.editLesson('copy');
  expect(tab.useLessonDraft.getState()).toMatchObject({ text: 'copy', replaced: 'first' });
  expect(tab.drafts()).toEqual(['first']);
  tab.setDraft('second');
  tab.editLesson('first');
  tab.setDraft('first, revised');
  await tab.storeDocuments();
  const next = await openTab();
  expect(next.drafts()).toEqual(['second', 'first, revised']);
  next.editLesson();
  expect(next.useLessonDraft.getState()).toMatchObject({
    text: 'first, revised',
    replaced: undefined,
  });
});

it('follows the edits of another tab, and forgets a deleted draft', async () => {
  const first = await openTab();
  first.editLesson();
  first.setDraft('one');
  await first.storeDocuments();
  const second = await openTab();
  second.editLesson();
  second.setDraft('two');
  await second.storeDocuments();
  await first.readDocuments();
  expect(first.useLessonDraft.getState().text).toBe('two');
  first.closeLessonEditor();
  first.deleteDocument('draft', first.useLessonDraft.getState().key);
  first.editLesson();
  expect(first.useLessonDraft.getState().text).toContain('tasks:');
});

it.each([
  ["id: a\ntitle: 'Week 2: Pods'\n[", 'Week 2: Pods'],
  ['title: { en: Pods, ko: 파드 }', 'Pods'],
  ['title:\r\n  ko: 파드\r\n', '파드'],
  ['title:\ntasks: []', ''],
])('names the draft %j', (text, name) => {
  expect(draftDocument('key', text).name).toBe(name);
});
