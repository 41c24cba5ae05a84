import type { Folder } from '../../../course/lessons/readLesson.ts';
import { showIndex, showProblems } from '../curriculum/coursePage.ts';
import type { LectureEntry } from './lectureList.ts';
import { addLecture } from './lectureList.ts';
import { openLecture } from './lecturePlayer.ts';

/** Adds lecture files to the index and shows their mistakes. A single file opens; other files that came along keep their page. */
export function openLectureFiles(files: Folder, cameAlone: boolean): void {
  const added: LectureEntry[] = [];
  const problems = Object.entries(files).flatMap(([file, source]) => {
    const read = addLecture(source);
    if ('problems' in read) return read.problems.map((p) => ({ ...p, file }));
    added.push(read.value);
    return [];
  });
  if (problems.length === 0 && !cameAlone) return;
  showProblems({ problems });
  if (problems.length === 0 && added.length === 1) openLecture(added[0]!);
  else showIndex('lectures');
}
