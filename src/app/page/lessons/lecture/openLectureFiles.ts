import type { Folder } from '../../../../lessons/readLesson.ts';
import { showIndex, showProblems } from '../catalogue.ts';
import { readEntry, replaceLecture } from './lectureList.ts';

/** Adds lecture files to the index and shows their mistakes. Other files that came along keep their page. */
export function openLectureFiles(files: Folder, cameAlone: boolean): void {
  const problems = Object.entries(files).flatMap(([file, source]) => {
    const read = readEntry(source);
    if ('problems' in read) return read.problems.map((p) => ({ ...p, file }));
    replaceLecture(read.value.name, read.value);
    return [];
  });
  if (problems.length === 0 && !cameAlone) return;
  showProblems({ problems });
  showIndex('lectures');
}
