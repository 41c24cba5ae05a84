import { OWN } from '../../../lessons/course/Syllabus.ts';
import type { Progress } from '../../../lessons/Progress.ts';
import { mergeProgress } from '../../../lessons/Progress.ts';
import { setProgress, useProgress } from './progress.ts';

type Work = Pick<Progress, 'done' | 'helped' | 'seen' | 'guesses' | 'place'>;

/** The course's key in `COURSE/LESSON.TASK`. */
const IN_TASK = /^[^/]+(?=\/)/;

/** The kind and the course's key in `KIND/COURSE/ID`. */
const IN_ITEM = /^(\w+\/)([^/]+)(?=\/)/;

/** Returns a learner's work under the new keys of its courses. `keys` maps old keys to new ones. */
export function withCourseKeys(work: Work, keys: ReadonlyMap<string, string>): Work {
  const renamed = (key: string): string => keys.get(key) ?? key;
  const task = (key: string): string => key.replace(IN_TASK, renamed);
  const item = (key: string): string =>
    key.replace(IN_ITEM, (_, kind: string, course: string) => kind + renamed(course));
  const { place } = work;
  return {
    done: work.done.map(task),
    helped: work.helped.map(task),
    seen: work.seen.map(item),
    guesses: Object.fromEntries(
      Object.entries(work.guesses).map(([key, guess]) => [item(key), guess]),
    ),
    place: place?.course.startsWith(OWN)
      ? { ...place, course: OWN + renamed(place.course.slice(OWN.length)), item: item(place.item) }
      : place,
  };
}

function filterWork(work: Work, keeps: (key: string, course: string | undefined) => boolean): Work {
  const keepsTask = (key: string): boolean => keeps(key, IN_TASK.exec(key)?.[0]);
  const keepsItem = (key: string): boolean => keeps(key, IN_ITEM.exec(key)?.[2]);
  return {
    done: work.done.filter(keepsTask),
    helped: work.helped.filter(keepsTask),
    seen: work.seen.filter(keepsItem),
    guesses: Object.fromEntries(Object.entries(work.guesses).filter(([key]) => keepsItem(key))),
    place: work.place,
  };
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
  combine(staying, withCourseKeys(moving, new Map([[from, to]])));
  const merged = useProgress.getState();
  const known = new Set([...merged.done, ...merged.seen, ...Object.keys(merged.guesses)]);
  return () => {
    // What the learner has done since belongs to the course that moves back.
    const since = filterWork(useProgress.getState(), (key) => !known.has(key));
    const back = withCourseKeys(since, new Map([[to, from]]));
    combine(before, since.place === merged.place ? { ...back, place: before.place } : back);
  };
}
