import { beforeEach, expect, it, vi } from 'vitest';
import { MAX_FILES } from '../../../engine/shell/fileNames.ts';
import type { Attempt } from '../../../course/lessons/Attempt.ts';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';

vi.mock('../../base/session/handedIn.ts', () => ({ handedIn: () => ({}) }));
vi.mock('../../base/screen/navigate.ts', () => ({ navigate: vi.fn() }));
vi.mock('../../base/screen/currentScreen.ts', () => ({ currentScreen: vi.fn() }));
vi.mock('../../panels/editor/apply/applying.ts', () => ({ markApplied: vi.fn() }));
vi.mock('../../panels/editor/change/followUndo.ts', () => ({ followUndo: vi.fn() }));
vi.mock('./solveInEditor.ts', () => ({
  solveInEditor: async () => ({
    files: [{ file: { id: 3, name: 'mine.yaml', text: 'mine' }, text: 'solved' }],
  }),
}));

beforeEach(() => {
  stubBrowserStorage();
  Object.assign(window, {
    location: new URL('https://kubarium.test/'),
    matchMedia: () => new EventTarget(),
  });
});

async function loadPage() {
  vi.resetModules();
  (await import('../../base/kit/pageClock.ts')).pageClock.inject(new HandClock());
  const { listTrash } = await import('../../base/documents/documents.ts');
  return {
    ...(await import('../../base/stores/editorStore.ts')),
    ...(await import('../../base/item/itemStore.ts')),
    ...(await import('./playerStore.ts')),
    ...(await import('./lessonFiles.ts')),
    trash: async () => (await listTrash()).flatMap(({ files }) => files),
  };
}

const MINE = { name: 'mine.yaml', content: 'mine' };

async function openInLesson() {
  const page = await loadPage();
  await page.send({ type: 'lessonOpened' });
  page.writeFile(MINE.name, MINE.content);
  return page;
}

it('keeps a file that the user opened in a lesson when the task is reset after a reload', async () => {
  const before = await openInLesson();
  const page = await loadPage();
  page.restoreFiles(before.useEditor.getState());
  page.setLessonFiles(before.usePlayer.getState().opened);
  page.closeLessonFiles('unchanged');
  expect(await page.trash()).toEqual([MINE]);
}, 60_000);

it('keeps such a file when a solution changes it', async () => {
  const page = await openInLesson();
  await (await import('./showSolution.ts')).showSolution({} as Attempt, 0);
  expect(await page.trash()).toEqual([MINE]);
}, 60_000);

it.each([
  ['on a phone', 'build', true],
  ['beside the large terminal', 'type', false],
] as const)(
  'offers the changes of a solution %s, and keeps the layout',
  async (_, job, matches) => {
    const page = await openInLesson();
    Object.assign(window, { matchMedia: () => Object.assign(new EventTarget(), { matches }) });
    (await import('../../base/stores/viewStore.ts')).useView.setState({ job });
    await (await import('./showSolution.ts')).showSolution({} as Attempt, 0);
    expect(page.usePlayer.getState().hiddenChange).toMatchObject({
      file: { text: 'solved' },
      lines: [1],
    });
    expect(page.editorShown.getState()).toBeUndefined();
  },
  60_000,
);

it('counts a restored file as work even if the editor already has it', async () => {
  (await loadPage()).writeFile(MINE.name, MINE.content);
  const { DOCUMENT_ACTIONS } = await import('../course/documentKinds.ts');
  const { useWork } = await import('../../base/stores/workStore.ts');
  const head = { id: 'a', at: 1, key: MINE.name, name: MINE.name };
  await DOCUMENT_ACTIONS.file!.putBack!({ ...head, kind: 'file', files: [MINE] });
  expect(useWork.getState().at).toBeGreaterThan(0);
}, 60_000);

it('restores files up to the limit, and names those that they replace', async () => {
  const page = await loadPage();
  const files = Array.from({ length: MAX_FILES - 1 }, (_, id) => ({
    id,
    name: `f${id}`,
    text: 'a',
  }));
  page.restoreFiles({ files, active: 0 });
  const { DOCUMENT_ACTIONS } = await import('../course/documentKinds.ts');
  const head = { id: 'a', at: 1, key: 'a', name: 'a', kind: 'file' } as const;
  const restore = async (name: string) =>
    DOCUMENT_ACTIONS.file!.putBack!({ ...head, files: [{ name, content: 'b' }] });
  expect(await restore('last')).toEqual({ is: 'changed' });
  expect(await restore('extra')).toEqual({ is: 'noRoom' });
  expect(await restore('f0')).toEqual({ is: 'changed', replaced: ['f0'] });
  expect(page.useEditor.getState().files).toHaveLength(MAX_FILES);
  expect(await page.trash()).toEqual([{ name: 'f0', content: 'a' }]);
}, 60_000);
