import { expect, it, vi } from 'vitest';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';

vi.mock('./savedWork.ts', () => ({
  listWork: async () => [],
  deleteWork: vi.fn(),
  removeVisits: vi.fn(),
}));

it("keeps a lesson's files in the visit until their copy is stored", async () => {
  stubBrowserStorage();
  const { connectSession } = await import('../../../tooling/testing/connectSession.ts');
  let confirm!: () => void;
  connectSession(undefined, { copy: () => new Promise<void>((resolve) => (confirm = resolve)) });
  const { restoreFiles, useEditor } = await import('../../base/stores/editorStore.ts');
  const { noteClusterWork } = await import('../../base/stores/workStore.ts');
  const { OpenVisit } = await import('./OpenVisit.ts');
  const { reopenLessonWork, setLessonWorkAside } = await import('./setAside.ts');
  const store = await (await import('./PageStore.ts')).PageStore.open();
  const visit = (OpenVisit.current = new OpenVisit(store, 'own', false, vi.fn()));
  const own = { files: useEditor.getState().files, active: 1, aside: undefined };
  const files = [{ id: 9, name: 'pod.yaml', text: 'typed' }];
  restoreFiles({ files, active: 9, aside: own.files });
  noteClusterWork('lesson-lab', 'web');

  const copy = setLessonWorkAside('lesson-lab', 'Pods')!;
  restoreFiles(own);
  await visit.save();
  expect(await store.files('own')).toMatchObject({ files, aside: own.files });

  confirm();
  // It waits until the copy is stored.
  await reopenLessonWork(copy);
  expect(await store.files('own')).toMatchObject(own);
  expect(await store.files(copy)).toMatchObject({ files });
});
