import courses from 'virtual:courses';
import type { Folder } from '../../../course/lessons/readLesson.ts';

/** Downloads the built-in course that has a lesson. Each of its files is named after the lesson's id. */
export async function builtInFolder(lesson: string): Promise<Folder | undefined> {
  const course = courses.find(({ files }) => files.includes(`${lesson}.yaml`));
  return (await course?.load())?.default;
}
