/// <reference types="vite/client" />
import type { SourcedCourse } from './readLesson.ts';
import { readCourse } from './readLesson.ts';

const FOLDERS = [
  'first',
  'concepts',
  'fix',
  'network',
  'config',
  'workloads',
  'tools',
  'cluster',
  'incidents',
  // New lessons go here, so that a finished course of an earlier release stays finished.
  'chapters',
  'shop',
];

const FILES = import.meta.glob<string>('../scenarios/courses/*/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

function courseIn(folder: string): SourcedCourse {
  const prefix = `../scenarios/courses/${folder}/`;
  const files = Object.entries(FILES).filter(([path]) => path.startsWith(prefix));
  const read = readCourse(
    Object.fromEntries(files.map(([path, text]) => [path.slice(prefix.length), text])),
  );
  if ('problems' in read) throw new Error(`course ${folder}: ${JSON.stringify(read.problems)}`);
  return read.value;
}

/** The courses that come with the page, in the order of the index. */
export const BUILT_IN_COURSES: readonly SourcedCourse[] = FOLDERS.map(courseIn);
