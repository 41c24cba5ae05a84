import type { Folder } from '../../../../lessons/readLesson.ts';
import { showIndex, showProblems } from '../catalogue.ts';
import { isBeingRecorded } from '../recording/recordingStore.ts';
import type { LectureEntry } from './lectureList.ts';
import { readEntry, replaceLecture, useLectures } from './lectureList.ts';
import { openLecture } from './lecturePlayer.ts';
import { withFreeId } from './withFreeId.ts';

/** Adds lecture files to the index and shows their mistakes. A single file opens; other files that came along keep their page. */
export function openLectureFiles(files: Folder, cameAlone: boolean): void {
  const added: LectureEntry[] = [];
  const problems = Object.entries(files).flatMap(([file, source]) => {
    let read = readEntry(source);
    // A downloaded copy and the recording would otherwise overwrite each other.
    if ('value' in read)
      read = withFreeId(read.value, useLectures.getState().filter(isBeingRecorded));
    if ('problems' in read) return read.problems.map((p) => ({ ...p, file }));
    replaceLecture(read.value.name, read.value);
    added.push(read.value);
    return [];
  });
  if (problems.length === 0 && !cameAlone) return;
  showProblems({ problems });
  if (problems.length === 0 && added.length === 1) openLecture(added[0]!);
  else showIndex('lectures');
}
