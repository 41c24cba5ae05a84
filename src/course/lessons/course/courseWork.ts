import type { Outline, Progress } from '../Progress.ts';
import { likelyFirstGuess, mergeGuesses } from '../Progress.ts';
import { OWN } from './Syllabus.ts';

// In a browser, work in a teacher's course is recorded under the key of its document. That key has a
// number if another course has the same ID. Progress files always have the ID.

/** The parts of the progress that can belong to a teacher's course. */
export type Work = Pick<Progress, 'done' | 'helped' | 'seen' | 'guesses' | 'place'>;

/** Returns another name for a course, or undefined to leave it. `item` is the ID of one of its items. */
export type Renaming = (course: string, item: string) => string | undefined;

/** `COURSE/LESSON.TASK` */
const IN_TASK = /^()([^/]+)\/([^.]*)/;

/** `KIND/COURSE/ID`, which a question may follow. */
const IN_ITEM = /^(\w+\/)([^/]+)\/([^.]*)/;

function renamed(key: string, pattern: RegExp, rename: Renaming): string {
  return key.replace(
    pattern,
    (_, kind: string, course: string, item: string) =>
      `${kind}${rename(course, item) ?? course}/${item}`,
  );
}

function renamedId(id: string, item: string, rename: Renaming): string {
  const name = id.startsWith(OWN) && rename(id.slice(OWN.length), item);
  return name ? OWN + name : id;
}

/** Returns work under other names of its courses. That of courses which get the same name is merged. */
export function withCourseKeys<W extends Work>(work: W, rename: Renaming): W {
  const task = (key: string): string => renamed(key, IN_TASK, rename);
  const item = (key: string): string => renamed(key, IN_ITEM, rename);
  const { place } = work;
  const helped = new Set(work.helped);
  const unaided = new Set(work.done.filter((key) => !helped.has(key)).map(task));
  return {
    ...work,
    done: [...new Set(work.done.map(task))],
    helped: [...new Set(work.helped.map(task))].filter((key) => !unaided.has(key)),
    seen: [...new Set(work.seen.map(item))],
    guesses: mergeGuesses(
      Object.entries(work.guesses).map(([key, guess]) => [item(key), guess]),
      likelyFirstGuess,
    ),
    place: place && {
      ...place,
      course: renamedId(place.course, IN_ITEM.exec(place.item)?.[3] ?? '', rename),
      item: item(place.item),
    },
  };
}

/** Returns the outline of a course under another name. */
export function renamedOutline({ id, title, lessons }: Outline, rename: Renaming): Outline {
  return {
    id: renamedId(id, lessons[0]?.id ?? '', rename),
    title,
    lessons: lessons.map((lesson) => ({
      ...lesson,
      tasks: lesson.tasks.map((key) => renamed(key, IN_TASK, rename)),
    })),
  };
}

/** Returns a part of the work. Built-in items have no `course`. */
export function filterWork(
  work: Work,
  keeps: (key: string, course: string | undefined) => boolean,
): Work {
  const keepsTask = (key: string): boolean => keeps(key, IN_TASK.exec(key)?.[2]);
  const keepsItem = (key: string): boolean => keeps(key, IN_ITEM.exec(key)?.[2]);
  return {
    done: work.done.filter(keepsTask),
    helped: work.helped.filter(keepsTask),
    seen: work.seen.filter(keepsItem),
    guesses: Object.fromEntries(Object.entries(work.guesses).filter(([key]) => keepsItem(key))),
    place: work.place,
  };
}
