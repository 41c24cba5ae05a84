import { stringify } from 'yaml';
import type { CourseFile } from '../course/CourseFile.ts';
import { removeChapter, withoutUnusedFiles } from './courseEdits.ts';
import { writtenLecture } from './writtenLecture.ts';

function withoutNotes(source: string): string {
  const lecture = writtenLecture(source);
  const noted = lecture.chapters
    .flatMap(({ steps }) => steps)
    .filter(({ notes, ask }) => notes ?? ask);
  for (const step of noted) {
    delete step.notes;
    delete step.ask;
  }
  return noted.length > 0
    ? stringify(lecture, { aliasDuplicateObjects: false, lineWidth: 0 })
    : source;
}

/** Returns a course without its hidden chapters and their files, and without the speaker notes of `lectures`. */
export function sharedCourse(file: CourseFile, lectures: readonly string[]): CourseFile {
  const hidden = file.chapters.findIndex((chapter) => chapter.hidden);
  if (hidden >= 0) return sharedCourse(removeChapter(file, hidden), lectures);
  const files = Object.entries(withoutUnusedFiles(file).files ?? {}).map(
    ([name, source]) => [name, lectures.includes(name) ? withoutNotes(source) : source] as const,
  );
  return { ...file, files: Object.fromEntries(files) };
}
