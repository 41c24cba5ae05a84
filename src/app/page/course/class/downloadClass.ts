import type { Translate } from '../../../base/kit/translate.ts';
import type { TaskColumn } from '../../../../course/lessons/class/classTable.ts';
import type { Student } from '../../../../course/lessons/class/Student.ts';
import { studentName } from '../../../../course/lessons/class/Student.ts';
import { writeCsv } from '../../../../course/lessons/class/writeCsv.ts';
import { download } from '../../../base/kit/download.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { repeatsTitle, taskName } from './taskName.ts';

function headOf(column: TaskColumn): string {
  const groups = repeatsTitle(column) ? [column.lesson] : [column.course, column.lesson];
  return [...groups.map((g) => plainTitle(g.title)), `${column.n}. ${taskName(column)}`].join(
    ' / ',
  );
}

/** Saves the table: a row for each student, a column for each task. */
export function downloadClass(
  students: readonly Student[],
  columns: readonly TaskColumn[],
  t: Translate<'class'>,
): void {
  const head = [
    ...(['name', 'file', 'done', 'helped', 'open'] as const).map((name) => t(name)),
    ...columns.map(headOf),
  ];
  const rows = students.map((student, i) => {
    const states = columns.map((c) => (c.states[i] === 'stuck' ? 'open' : c.states[i]!));
    const counts = ['done', 'helped', 'open'].map((s) => states.filter((x) => x === s).length);
    return [studentName(student), student.file, ...counts, ...states.map((state) => t(state))];
  });
  download('kubarium-class.csv', writeCsv([head, ...rows]));
}
