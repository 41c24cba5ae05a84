import { expect, it } from 'vitest';
import { stubBrowserStorage } from '../../../testing/stubBrowserStorage.ts';

it('keeps progress with a course that gets another key, and takes it back', async () => {
  stubBrowserStorage();
  const { addProgress, useProgress } = await import('./progress.ts');
  const { moveProgress, withCourseKeys } = await import('./courseProgress.ts');
  const tasks = () => [useProgress.getState().done.toSorted(), useProgress.getState().helped];
  addProgress({ done: ['week.a', 'week/one.a'] });
  const backup = { done: ['week/one.b'], helped: ['week/one.b'] };
  addProgress(withCourseKeys(backup, new Map([['week', 'week-2']])));
  const undo = moveProgress('week-2', 'week');
  expect(tasks()).toEqual([['week.a', 'week/one.a', 'week/one.b'], ['week/one.b']]);
  addProgress({ done: ['week/one.c'] });
  undo();
  expect(tasks()).toEqual([
    ['week-2/one.b', 'week-2/one.c', 'week.a', 'week/one.a'],
    ['week-2/one.b'],
  ]);
});
