import { useTranslation } from 'react-i18next';
import type { TaskColumn } from '../../../../course/lessons/class/classTable.ts';
import type { ClassRow } from '../../../../course/lessons/class/classRows.ts';
import { studentName } from '../../../../course/lessons/class/Student.ts';
import { showIndex } from '../../curriculum/coursePage.ts';
import { showImported } from '../../curriculum/progress.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { removeStudent } from './classStore.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { repeatsTitle, taskName } from './taskName.ts';

interface Props {
  readonly students: readonly ClassRow[];
  readonly columns: readonly TaskColumn[];
  /** These columns are tinted. */
  readonly hardest: readonly TaskColumn[];
}

/** The states of a task, in the order of the legend and of the bars. */
export const STATES = ['done', 'helped', 'stuck', 'open'] as const;

function classOf(column: TaskColumn, hardest: Props['hardest']): string {
  return `${column.n === 1 ? 'first' : ''} ${hardest.includes(column) ? 'hard' : ''}`;
}

function Groups({ columns, by }: Pick<Props, 'columns'> & { by: 'course' | 'lesson' }) {
  return (
    <tr className={`class-${by}s`}>
      <td aria-hidden />
      {[...new Set(columns.map((c) => c[by]))].map((group, i) => {
        const own = columns.filter((c) => c[by] === group);
        if (by === 'course' && repeatsTitle(own[0]!))
          return <td key={i} colSpan={own.length} aria-hidden />;
        return (
          <th key={i} scope="colgroup" colSpan={own.length}>
            <span title={plainTitle(group.title)}>{plainTitle(group.title)}</span>
          </th>
        );
      })}
    </tr>
  );
}

function Head({ students, columns, hardest }: Props) {
  const { t } = useTranslation('class');
  return (
    <thead>
      {!columns.every(repeatsTitle) && <Groups columns={columns} by="course" />}
      <Groups columns={columns} by="lesson" />
      <tr>
        <th scope="col">{t('students', { count: students.length })}</th>
        {columns.map((column, i) => {
          const counts = STATES.map((state) => `${t(state)} ${column.counts[state]}`).join(', ');
          const label = `${t('task', { n: column.n })}: ${taskName(column)} (${counts})`;
          return (
            <th key={i} scope="col" className={classOf(column, hardest)} aria-label={label}>
              <span className="class-bar" title={label}>
                {STATES.map((state) => (
                  <i key={state} className={state} style={{ flexGrow: column.counts[state] }} />
                ))}
              </span>
              {column.n}
            </th>
          );
        })}
      </tr>
    </thead>
  );
}

function Row({ students, columns, hardest, row }: Props & { row: number }) {
  const { t } = useTranslation('class');
  const student = students[row]!;
  const name = studentName(student);
  const isShared = students.some((other) => other !== student && studentName(other) === name);
  const done = columns.filter((c) => c.states[row] === 'done' || c.states[row] === 'helped');
  const show = (): void => {
    const { file: _file, files: _files, courses: _courses, ...progress } = student;
    showImported(progress);
    showIndex('progress');
  };
  return (
    <tr>
      <th scope="row">
        <div className="flex-row">
          <Button look="plain" className="cut" title={student.file} onClick={show}>
            {name} {isShared && <small className="class-file">{student.file}</small>}
          </Button>
          {columns.length > 0 && <small>{`${done.length}/${columns.length}`}</small>}
          <CloseButton
            look="disc"
            label={t('remove', { name })}
            className="dim"
            onClick={() => removeStudent(student)}
          />
        </div>
      </th>
      {columns.map((column, i) => (
        <td key={i} className={classOf(column, hardest)}>
          <i className={`class-mark ${column.states[row]}`} />
          <span className="sr">{t(column.states[row]!)}</span>
        </td>
      ))}
    </tr>
  );
}

/** Students by tasks, below a bar for each task. */
export function ClassTable(props: Props) {
  return (
    <div className="class-table">
      <table className="ruled" data-id="class/table">
        <Head {...props} />
        <tbody>
          {props.students.map((_, row) => (
            <Row key={row} {...props} row={row} />
          ))}
        </tbody>
      </table>
    </div>
  );
}
