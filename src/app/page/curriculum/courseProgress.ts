import type { Work } from '../../../course/lessons/course/courseWork.ts';
import { filterWork, withCourseKeys } from '../../../course/lessons/course/courseWork.ts';
import { mergeProgress } from '../../../course/lessons/Progress.ts';
import { setProgress, useProgress } from './progress.ts';

function moved(work: Work, from: string, to: string): Work {
  return withCourseKeys(work, (course) => (course === from ? to : course));
}

function combine({ done, helped, seen, guesses }: Work, added: Work): void {
  const own = { ...useProgress.getState(), done, helped, seen, guesses, place: added.place };
  setProgress(mergeProgress(own, added));
}

/** Adds the progress in one added course to that in another. Returns a function that undoes this. */
export function moveProgress(from: string, to: string): () => void {
  const before = useProgress.getState();
  const moving = filterWork(before, (_, course) => course === from);
  const staying = filterWork(before, (_, course) => course !== from);
  combine(staying, moved(moving, from, to));
  const merged = useProgress.getState();
  const known = new Set([...merged.done, ...merged.seen, ...Object.keys(merged.guesses)]);
  return () => {
    // What the learner has done since belongs to the course that moves back.
    const since = filterWork(useProgress.getState(), (key) => !known.has(key));
    const back = moved(since, to, from);
    combine(before, since.place === merged.place ? { ...back, place: before.place } : back);
  };
}
