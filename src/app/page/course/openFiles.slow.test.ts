import { expect, it, vi } from 'vitest';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';
import type { TextFile } from './openFiles.ts';

const page = vi.hoisted(() => ({ isBlock: false, loadDocumentKinds: async () => ({}) }));
vi.mock('../../base/session/handedIn.ts', () => ({ handedIn: () => page }));
vi.mock('../../base/screen/navigate.ts', () => ({ navigate: vi.fn() }));

const LESSON = 'id: lab\ntitle: A\ntasks:\n  - { id: b, text: B, check: [{ get: pod/web }] }\n';

const folder = (title: string): readonly TextFile[] => [
  ['week.yaml', `id: week\ntitle: ${title}\nchapters:\n  - { use: why, practice: [lab.yaml] }\n`],
  ['lab.yaml', LESSON],
];

/** Opens files in a new browser. */
async function browserWith(files: readonly TextFile[], isBlock = false) {
  vi.resetModules();
  const { local } = stubBrowserStorage();
  const code = {
    ...(await import('../../base/documents/documents.ts')),
    ...(await import('../../base/documents/importDocuments.ts')),
    ...(await import('../../panels/keep/backup/makeBackup.ts')),
    ...(await import('../../panels/keep/backup/restoreBackup.ts')),
    ...(await import('../curriculum/coursePage.ts')),
    ...(await import('../curriculum/courses.ts')),
    ...(await import('../curriculum/progress.ts')),
    ...(await import('./documentKinds.ts')),
    ...(await import('./openFiles.ts')),
  };
  Object.assign(page, { isBlock, loadDocumentKinds: async () => code.DOCUMENT_ACTIONS });
  code.openFiles(files);
  await code.loadCourses();
  return { ...code, local };
}

const workIn = (key: string) => ({
  done: [`${key}/lab.b`],
  seen: ['lecture/chapter-why'],
  guesses: { [`lesson/${key}/lab.b`]: { chosen: 'a' } },
  place: { course: `own:${key}`, chapter: 'why', item: `lesson/${key}/lab` },
});

it('adds a course, and names the files that it does not list', async () => {
  const browser = await browserWith([...folder('Mine'), ['spare.yaml', LESSON]]);
  expect(browser.local.get('kubarium.currentCourse')).toBe('own:week');
  expect(browser.useFileProblems.getState()).toMatchObject([
    { file: 'spare.yaml', code: 'unlisted' },
  ]);
});

it('shows a course in an embed without making it the one that the reader follows', async () => {
  const browser = await browserWith(folder('Mine'), true);
  expect(browser.currentCourse().id).toBe('own:week');
  expect(browser.local.has('kubarium.currentCourse')).toBe(false);
});

it('restores a course and its progress from a backup, beside another with its ID', async () => {
  const first = await browserWith(folder('Mine'));
  first.addProgress(workIn('week'));
  const { backup } = await first.makeBackup();
  const second = await browserWith(folder('Theirs'));
  await second.restoreBackup(backup);
  expect(second.findCourse('own:week')?.title).toBe('Theirs');
  expect(second.findCourse('own:week-2')).toMatchObject({
    title: 'Mine',
    chapters: [{ practice: [{ tasks: ['week-2/lab.b'] }] }],
  });
  expect(second.useProgress.getState()).toMatchObject(workIn('week-2'));
});

it('carries a deleted course through a backup', async () => {
  const first = await browserWith(folder('Mine'));
  const course = first.currentCourse();
  first.removeCourse(course.id);
  const { backup } = await first.makeBackup();
  const second = await browserWith([]);
  await second.restoreBackup(backup);
  expect(second.findCourse(course.id)).toBeUndefined();
  second.restoreDocument((await second.listTrash())[0]!);
  expect(second.findCourse(course.id)).toEqual(course);
});

it('forgets the place when another tab clears the progress', async () => {
  const browser = await browserWith([]);
  browser.addProgress(workIn('week'));
  browser.local.clear();
  window.dispatchEvent(Object.assign(new Event('storage'), { key: 'kubarium.progress.2' }));
  expect(browser.useProgress.getState().place).toBeUndefined();
});
