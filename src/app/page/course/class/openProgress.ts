import type { Student } from '../../../../course/lessons/class/Student.ts';
import {
  filesByStudent,
  STUDENTS_MAX,
  withFiles,
} from '../../../../course/lessons/class/Student.ts';
import { readProgress } from '../../../../course/lessons/readProgress.ts';
import type { Problem } from '../../../../course/lessons/readDocument.ts';
import { showIndex, showProblems } from '../../curriculum/coursePage.ts';
import { showImported } from '../../curriculum/progress.ts';
import { localProgress } from '../../curriculum/progressFile.ts';
import { setClass, useClass } from './classStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';

/** Shows one progress file by itself, or adds files to the class. A damaged file stops no other. */
export function openProgress(
  files: readonly (readonly [name: string, text: string])[],
  unread: readonly Problem[],
): void {
  // A student may have handed in several times.
  if (files.length > 4 * STUDENTS_MAX) return refuseMore();
  const problems = [...unread];
  const students = files.flatMap(([file, text]): readonly Student[] => {
    const read = readProgress(text);
    if ('value' in read) return [{ ...read.value, file }];
    problems.push(...read.problems.map((p) => ({ ...p, file })));
    return [];
  });
  const isAlone = files.length + unread.length === 1 && useView.getState().section !== 'class';
  const all = withFiles(useClass.getState().files, students);
  if (!isAlone && filesByStudent(all.files).length > STUDENTS_MAX) return refuseMore();
  showProblems({ problems });
  if (students.length === 0) return;
  if (isAlone) showImported(localProgress(students[0]!));
  else setClass(all);
  showIndex(isAlone ? 'progress' : 'class');
}

function refuseMore(): void {
  showProblems({ problems: [{ line: 0, code: 'students', detail: String(STUDENTS_MAX) }] });
}
