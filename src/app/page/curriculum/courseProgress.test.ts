import { expect, it } from 'vitest';
import { withCourseKeys } from '../../../course/lessons/course/courseWork.ts';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';

it('keeps progress with a course that gets another key, and takes it back', async () => {
  stubBrowserStorage();
  const { addProgress, useProgress } = await import('./progress.ts');
  const { moveProgress } = await import('./courseProgress.ts');
  const tasks = () => [useProgress.getState().done.toSorted(), useProgress.getState().helped];
  addProgress({ done: ['week.a', 'week/one.a'] });
  const backup = { done: ['week/one.b'], helped: ['week/one.b'], seen: [], guesses: {} };
  addProgress(withCourseKeys(backup, () => 'week-2'));
  const undo = moveProgress('week-2', 'week');
  expect(tasks()).toEqual([['week.a', 'week/one.a', 'week/one.b'], ['week/one.b']]);
  addProgress({ done: ['week/one.c'] });
  undo();
  expect(tasks()).toEqual([
    ['week-2/one.b', 'week-2/one.c', 'week.a', 'week/one.a'],
    ['week-2/one.b'],
  ]);
});

it('moves the lectures, guesses and place of a course, even one that is named like a kind', async () => {
  stubBrowserStorage();
  const { setProgress, useProgress } = await import('./progress.ts');
  const { moveProgress } = await import('./courseProgress.ts');
  const workIn = (key: string) => ({
    seen: ['lecture/built-in', `lecture/${key}/talk`],
    guesses: { [`lecture/${key}/talk.vote`]: { chosen: 'a' } },
    place: { course: `own:${key}`, chapter: 'one', item: `lecture/${key}/talk`, step: 'vote' },
  });
  setProgress(workIn('lecture'));
  const undo = moveProgress('lecture', 'week');
  expect(useProgress.getState()).toEqual(expect.objectContaining(workIn('week')));
  undo();
  expect(useProgress.getState()).toEqual(expect.objectContaining(workIn('lecture')));
});
