import type { CourseFile } from '../course/CourseFile.ts';
import { removeChapter, withoutUnusedFiles } from './courseEdits.ts';
import { withoutNotes } from './withoutNotes.ts';

/** Returns a course without its hidden chapters and their files, and without the speaker notes of `lectures`. */
export function sharedCourse(file: CourseFile, lectures: readonly string[]): CourseFile {
  const hidden = file.chapters.findIndex((chapter) => chapter.hidden);
  if (hidden >= 0) return sharedCourse(removeChapter(file, hidden), lectures);
  const files = Object.entries(withoutUnusedFiles(file).files ?? {}).map(
    ([name, source]) => [name, lectures.includes(name) ? withoutNotes(source) : source] as const,
  );
  return { ...file, files: Object.fromEntries(files) };
}
