import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Attempt, TaskStatus } from '../../../../course/lessons/Attempt.ts';
import { unusedId } from '../../../../course/lessons/class/unusedId.ts';
import { readCourse } from '../../../../course/lessons/readLesson.ts';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { stubBrowserStorage } from '../../../../tooling/testing/stubBrowserStorage.ts';

const host = vi.hoisted(() => ({ isBlock: false }));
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
    ...(await import('../../../base/documents/copyStore.ts')),
    ...(await import('../../../base/documents/loadDocuments.ts')),
    ...(await import('../../../base/documents/projectFolders.ts')),
    ...(await import('../../curriculum/projectOwners.ts')),
    ...(await import('../../curriculum/restoreProgress.ts')),
    ...(await import('./savedProject.ts')),
  };
  const read = readCourse(Object.fromEntries(['a', 'b', 'c'].map((id) => [id, lessonFile(id)])));
  if ('problems' in read) throw new Error(JSON.stringify(read));
  page.listBuiltInCourses(['one', 'other'].map((id) => ({ ...read.value, id })));
  await page.loadDocuments();
  const open = async (id: string, from = 'reference'): Promise<void> => {
    const entry = page.findLesson(id, 'one')!;
    page.beginAttempt(entry);
    page.writeFile('shop/web.yaml', from);
    page.keepProject({ lesson: entry.lesson, records: [] } as unknown as Attempt);
    await page.loadDocuments();
  };
  const type = (text: string): void => {
    page.writeFile('shop/web.yaml', text);
    page.saveOpenProject();
  };
  const write = async (id: string, text: string, from?: string): Promise<void> => {
    await open(id, from);
    page.writeFile('shop/web.yaml', text);
    page.stopKeepingProject();
  };
  const backup = () => [...page.documentsOf('project'), page.newVersion(page.progressDocument()!)];
  const trashed = async () =>
    (await page.listTrash()).flatMap(({ kind, files }) =>
      kind === 'project' ? files[0]!.content : [],
    );
  const notice = () => page.useCopies.getState().notice;
  const start = (id: string, course = 'one', task = 0) =>
    page.savedStages(page.findLesson(id, course)!, task);
  return { ...page, open, type, write, start, backup, trashed, notice };
}

it('carries the files of the nearest earlier lesson in which the learner wrote, also after a restart', async () => {
  const before = await loadPage();
  await before.write('a', 'first');
  await before.write('b', 'reference');
  await before.write('c', 'third');
  await before.storeDocuments();
  const page = await loadPage();
  expect(await page.start('a')).toBeUndefined();
  expect(await page.start('c')).toEqual([folder('first')]);
  expect(await page.start('c', 'one', 1)).toEqual([folder('first'), folder('third')]);
  expect(page.courseProjects(page.findLesson('b')!).get('shop')).toEqual(folder('third'));
  await page.write('b', 'second');
  await page.write('a', 'again');
  expect(await page.start('c')).toEqual([folder('second')]);
  expect((await page.listTrash()).map(({ files }) => files[0]!.content)).toEqual(['first']);
}, 60_000);

it('keeps a result when an older tab is closed, or when its finished lesson is begun again', async () => {
  const page = await loadPage();
  await page.write('a', 'finished');
  await page.write('a', 'older', 'older');
  page.addProgress({ done: ['a.a'] });
  await page.write('a', 'one key');
  expect(await page.start('b')).toEqual([folder('finished')]);
}, 60_000);

it('gives them to no other course, embed or learner', async () => {
  const page = await loadPage();
  await page.write('a', 'mine');
  expect(await page.start('b', 'other')).toBeUndefined();
  host.isBlock = true;
  expect(await page.start('b')).toBeUndefined();
  host.isBlock = false;
  const progress = page.useProgress.getState();
  page.trashProgress();
  expect(await page.start('b')).toBeUndefined();
  await page.write('a', 'theirs');
  page.trashProgress(progress);
  expect(await page.start('b')).toEqual([folder('mine')]);
}, 60_000);

it('takes the newer files along with an imported progress', async () => {
  const page = await loadPage();
  await page.write('a', 'begun');
  const school = page.useProgress.getState();
  page.trashProgress();
  await page.write('a', 'finished');
  const home = page.useProgress.getState();
  page.trashProgress(school);
  (await import('../../curriculum/importProgress.ts')).addImportedProgress(home);
  expect(await page.start('b')).toEqual([folder('finished')]);
}, 60_000);

it('carries the files of a backup without a finished task, and follows a course to another key', async () => {
  const before = await loadPage();
  await before.write('a', 'mine');
  await before.storeDocuments();
  newBrowser();
  const page = await loadPage();
  expect(await page.start('b')).toBeUndefined();
  await page.addBackup(before.documentsOf('project'), new Map());
  expect(await page.start('b')).toBeUndefined();
  await page.addBackup(before.backup(), new Map());
  page.copyProjects('one', 'other');
  expect(await page.start('b', 'other')).toEqual([folder('mine')]);
  await page.write('a', 'later');
  page.copyProjects('one', 'other');
  expect(await page.start('b', 'other')).toEqual([folder('later')]);
}, 60_000);

it('uses the newer of two backups in either order, and the older after Undo or from the trash', async () => {
  const home = await loadPage();
  await home.write('a', 'older');
  const older = home.backup();
  await home.write('a', 'newer', 'older');
  const newer = home.backup();
  await home.storeDocuments();
  for (const order of [
    [older, newer],
    [newer, older],
  ]) {
    newBrowser();
    const page = await loadPage();
    const state = async () => [await page.start('b'), await page.trashed()];
    const added = [];
    for (const backup of [...order, ...order]) added.push(await page.addBackup(backup, new Map()));
    expect(added).toEqual([2, 1, 0, 0]);
    expect(await state()).toEqual([[folder('newer')], ['older']]);
    page.notice()!.undo!();
    expect(await state()).toEqual([[folder('older')], ['newer']]);
    page.putFolderBack((await page.listTrash())[0]!);
    expect(await state()).toEqual([[folder('newer')], ['older']]);
    page.notice()!.undo!();
    expect(await state()).toEqual([[folder('older')], ['newer']]);
    await page.storeDocuments();
  }
}, 60_000);

it('prefers an edit or a choice to the files of a computer whose clock is ahead', async () => {
  const school = await loadPage();
  await school.write('a', 'school');
  await school.storeDocuments();
  const ahead = school.backup().map((one) => ({ ...one, at: one.at + 86_400_000 }));
  newBrowser();
  const page = await loadPage();
  await page.addBackup(ahead, new Map());
  const entry = page.findLesson('a', 'one')!;
  page.noteEdit(entry, folder('home'));
  expect(page.hasUnsavedEdit(entry, folder('home'))).toBe(true);
  await page.write('a', 'home', 'school');
  await page.addBackup(ahead, new Map());
  expect(await page.start('b')).toEqual([folder('home')]);
  const further = ahead.map((one) => ({ ...one, at: one.at + 60_000 }));
  await page.addBackup(further, new Map());
  page.notice()!.undo!();
  await page.addBackup(further, new Map());
  expect(await page.start('b')).toEqual([folder('home')]);
}, 60_000);

it.each(['unanswered', 'Keep both'])(
  'finds the newer folder that release 1.4.0 numbered: %s',
  async (answer) => {
    const before = await loadPage();
    // The numbered key is cut before the lesson's ID.
    before.setProgress({ id: '1'.repeat(54) });
    await before.write('a', 'older');
    await before.write('c', 'third');
    const [first] = before.documentsOf('project');
    before.setCurrent({
      ...before.newVersion(first!),
      key: unusedId(first!.key, [first!.key]),
      copyOf: answer === 'unanswered' ? first!.key : undefined,
      files: [{ name: 'shop/web.yaml', content: 'newer' }],
    });
    await before.storeDocuments();
    const page = await loadPage();
    expect([await page.start('b'), await page.trashed()]).toEqual([[folder('newer')], ['older']]);
    expect(page.documentsOf('project')).toHaveLength(2);
    expect(page.notice()).toMatchObject({ is: 'newerFolder', name: 'shop · a' });
  },
  60_000,
);

it('switches to a progress from the trash, merges it by choice, and says whose each folder is', async () => {
  const page = await loadPage();
  const owners = async () => {
    const all = [...page.documentsOf('project'), ...(await page.listTrash())];
    return page.documentsOf('project').map(page.otherOwners(all));
  };
  await page.write('a', 'first');
  const first = page.trashProgress()!;
  await page.write('a', 'second');
  expect(await owners()).toEqual(['', undefined]);
  page.setProgress({ name: 'Ben' });
  page.putProgressBack(first);
  expect([await page.start('b'), await owners()]).toEqual([[folder('first')], [undefined, 'Ben']]);
  page.notice()!.choices!.merge!();
  expect([await page.start('b'), await page.trashed()]).toEqual([[folder('second')], ['first']]);
  page.notice()!.undo!();
  expect([await page.start('b'), await owners()]).toEqual([[folder('first')], [undefined, 'Ben']]);
  expect(await page.trashed()).toEqual([]);
}, 60_000);

it('says in a tab why the next lesson will not use its files, and can use them after all', async () => {
  const [one, other] = [await loadPage(), await loadPage()];
  const reasons = async () => {
    for (const tab of [one, other]) await tab.storeDocuments();
    window.dispatchEvent(new Event('storage'));
    for (const tab of [one, other]) await tab.readDocuments();
    return [one, other].map((tab) => tab.useUnusedFiles.getState());
  };
  for (const tab of [one, other]) await tab.open('a');
  one.type('one');
  await reasons();
  other.type('other');
  expect(await reasons()).toEqual(['replaced', undefined]);
  other.addProgress({ done: ['a.a'] });
  await reasons();
  one.type('one again');
  expect(await reasons()).toEqual(['finished', undefined]);
  one.preferOpenProject();
  one.type('chosen');
  expect(await reasons()).toEqual([undefined, 'finished']);
  expect(await other.start('b')).toEqual([folder('chosen')]);
  expect(await other.trashed()).toContain('other');
  other.trashProgress();
  await reasons();
  one.type('of the last learner');
  expect(await reasons()).toEqual(['otherLearner', 'otherLearner']);
  expect(await other.start('b')).toBeUndefined();
}, 60_000);

it('says so when a lesson is continued with older files than those of a backup', async () => {
  const page = await loadPage();
  await page.write('a', 'from the lab');
  await page.open('a', 'left at home');
  expect(page.useUnusedFiles.getState()).toBeUndefined();
  page.showStatus({ index: 0, phase: 'open', hasChanged: true } as TaskStatus);
  expect(page.useUnusedFiles.getState()).toBe('different');
}, 60_000);

it('saves the last edit when its lesson continues, if a reload has cut its saving short', async () => {
  const before = await loadPage();
  await before.write('a', 'first');
  await before.storeDocuments();
  const { at } = before.documentsOf('project')[0]!;
  vi.setSystemTime(at + 1000);
  onTestFinished(() => void vi.useRealTimers());
  before.noteEdit(before.findLesson('a', 'one')!, folder('last key'));
  const stale = await loadPage();
  await stale.open('a', 'in another tab');
  expect(await stale.start('b')).toEqual([folder('first')]);
  const next = await loadPage();
  await next.open('b', 'last key');
  expect(await next.start('c')).toEqual([folder('first')]);
  const page = await loadPage();
  await page.open('a', 'last key');
  expect([await page.start('b'), await page.trashed()]).toEqual([[folder('last key')], ['first']]);
}, 60_000);
