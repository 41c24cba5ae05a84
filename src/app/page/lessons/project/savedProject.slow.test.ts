import { beforeEach, expect, it, vi } from 'vitest';
import type { Attempt } from '../../../../lessons/Attempt.ts';
import { readCourse } from '../../../../lessons/readLesson.ts';
import { HandClock } from '../../../../testing/HandClock.ts';
import { stubBrowserStorage } from '../../../../testing/stubBrowserStorage.ts';

const host = vi.hoisted(() => ({ isBlock: false }));
vi.mock('../../../base/session/session.ts', () => ({ session: {} }));
vi.mock('../../../base/session/handedIn.ts', () => ({ handedIn: () => host }));

function newBrowser(): void {
  host.isBlock = false;
  stubBrowserStorage();
  vi.stubGlobal('document', new EventTarget());
  Object.assign(window, {
    location: new URL('https://kubarium.test/'),
    matchMedia: () => new EventTarget(),
  });
}

beforeEach(newBrowser);

const folder = (text: string) => ({ 'shop/web.yaml': text });

const lessonFile = (id: string): string =>
  JSON.stringify({
    id,
    title: id,
    project: 'shop',
    files: folder('reference'),
    tasks: [{ id: 'a', text: 'a', check: [{ get: 'pods' }] }],
  });

async function loadPage() {
  vi.resetModules();
  (await import('../../../base/kit/pageClock.ts')).pageClock.inject(new HandClock());
  const page = {
    ...(await import('../../../base/documents/documents.ts')),
    ...(await import('../../../base/stores/editorStore.ts')),
    ...(await import('../../curriculum/catalogue.ts')),
    ...(await import('../../curriculum/progress.ts')),
    ...(await import('../playerStore.ts')),
    ...(await import('./keepProject.ts')),
    ...(await import('../../curriculum/projectOwners.ts')),
    ...(await import('./savedProject.ts')),
  };
  const read = readCourse(Object.fromEntries(['a', 'b', 'c'].map((id) => [id, lessonFile(id)])));
  if ('problems' in read) throw new Error(JSON.stringify(read));
  page.listBuiltInCourses(['one', 'other'].map((id) => ({ ...read.value, id })));
  const write = (id: string, text: string, from = 'reference'): void => {
    const entry = page.findLesson(id, 'one')!;
    page.beginAttempt(entry);
    page.writeFile('shop/web.yaml', from);
    page.keepProject({
      lesson: entry.lesson,
      records: [],
    } as unknown as Attempt);
    page.writeFile('shop/web.yaml', text);
    page.stopKeepingProject();
  };
  const start = (id: string, course = 'one', task = 0) =>
    page.savedStages(page.findLesson(id, course)!, task);
  return { ...page, write, start };
}

it('carries the files of the nearest earlier lesson in which the learner wrote, also after a restart', async () => {
  const before = await loadPage();
  before.write('a', 'first');
  before.write('b', 'reference');
  before.write('c', 'third');
  await before.storeDocuments();
  const page = await loadPage();
  expect(await page.start('a')).toBeUndefined();
  expect(await page.start('c')).toEqual([folder('first')]);
  expect(await page.start('c', 'one', 1)).toEqual([folder('first'), folder('third')]);
  expect(page.courseProjects(page.findLesson('b')!).get('shop')).toEqual(folder('third'));
  page.write('b', 'second');
  page.write('a', 'again');
  expect(await page.start('c')).toEqual([folder('second')]);
  expect((await page.listTrash()).map(({ files }) => files[0]!.content)).toEqual(['first']);
}, 60_000);

it('keeps a result when an older tab is closed, or when its finished lesson is begun again', async () => {
  const page = await loadPage();
  page.write('a', 'finished');
  page.write('a', 'older', 'older');
  page.addProgress({ done: ['a.a'] });
  page.write('a', 'one key');
  expect(await page.start('b')).toEqual([folder('finished')]);
}, 60_000);

it('gives them to no other course, embed or learner', async () => {
  const page = await loadPage();
  page.write('a', 'mine');
  expect(await page.start('b', 'other')).toBeUndefined();
  host.isBlock = true;
  expect(await page.start('b')).toBeUndefined();
  host.isBlock = false;
  const progress = page.useProgress.getState();
  page.trashProgress();
  expect(await page.start('b')).toBeUndefined();
  page.write('a', 'theirs');
  page.trashProgress(progress);
  expect(await page.start('b')).toEqual([folder('mine')]);
}, 60_000);

it('takes the newer files along with an imported progress', async () => {
  const page = await loadPage();
  page.write('a', 'begun');
  const school = page.useProgress.getState();
  page.trashProgress();
  page.write('a', 'finished');
  const home = page.useProgress.getState();
  page.trashProgress(school);
  (await import('../../curriculum/importProgress.ts')).addImportedProgress(home);
  expect(await page.start('b')).toEqual([folder('finished')]);
}, 60_000);

it('carries the files of a backup without a finished task, and follows a course to another key', async () => {
  const before = await loadPage();
  before.write('a', 'mine');
  await before.storeDocuments();
  newBrowser();
  const page = await loadPage();
  expect(await page.start('b')).toBeUndefined();
  await (
    await import('../../../base/documents/importDocuments.ts')
  ).mergeDocuments(before.documentsOf('project'));
  expect(await page.start('b')).toBeUndefined();
  const { DOCUMENT_ACTIONS } = await import('../../course/documentKinds.ts');
  await DOCUMENT_ACTIONS.progress!.putBack!(page.newVersion(before.progressDocument()!));
  page.copyProjects('one', 'other');
  expect(await page.start('b', 'other')).toEqual([folder('mine')]);
}, 60_000);
