import { expect, it, vi } from 'vitest';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';

vi.mock('../../base/session/handedIn.ts', () => ({ handedIn: () => ({ isBlock: false }) }));

const LESSON = 'id: lab\ntitle: A\ntasks:\n  - { id: b, text: B, check: [{ get: pod/web }] }\n';

it('saves, edits, deletes and restores a copy of the built-in course', async () => {
  stubBrowserStorage();
  const { listTrash } = await import('../../base/documents/documents.ts');
  const { restoreDocument } = await import('../../base/documents/importDocuments.ts');
  const { currentCourse, loadCourses, removeCourse } = await import('./courses.ts');
  const { courseFileOf, saveCourse } = await import('./courseFiles.ts');
  const { itemSource } = await import('./itemSource.ts');
  await loadCourses();
  const builtIn = currentCourse();
  const copy = { ...courseFileOf(builtIn.id), id: 'week' };
  expect([saveCourse(copy), saveCourse(copy)]).toEqual([
    { value: 'own:week' },
    { value: 'own:week-2' },
  ]);
  expect(currentCourse()).toEqual({ ...builtIn, id: 'own:week-2' });

  const chapters = [
    { use: 'pods', part: 'Basics', hidden: true },
    { use: 'why', practice: ['lab.yaml'], fix: [] },
  ];
  saveCourse({ ...copy, chapters, files: { 'lab.yaml': LESSON } }, 'own:week-2');
  const edited = currentCourse();
  expect(edited.chapters).toMatchObject([
    { part: 'Basics', practice: [{ key: 'lesson/week-2/lab', tasks: ['week-2/lab.b'] }], fix: [] },
  ]);
  expect(await itemSource(edited, edited.chapters[0]!.practice[0]!)).toBe(LESSON);
  expect(saveCourse({ ...copy, chapters }, edited.id)).toHaveProperty('problems');

  removeCourse(edited.id);
  expect(currentCourse()).toBe(builtIn);
  const trash = await listTrash();
  expect(trash).toHaveLength(1);
  restoreDocument(trash[0]!);
  expect(currentCourse()).toEqual(edited);

  saveCourse(copy, edited.id);
  expect((await listTrash())[0]?.files[0]?.content).toContain('id: lab');
});
