import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { TaskStatus } from '../../../../course/lessons/Attempt.ts';
import type { Lesson } from '../../../../course/lessons/Lesson.ts';
import { fill } from '../../../../course/lessons/variables.ts';
import { SolutionFiles } from '../project/lateProject.ts';
import { solutionLines } from '../solutionLines.ts';
import { keepInView } from './keepInView.ts';
import { TaskCommand } from './TaskCode.tsx';

interface Props {
  readonly lesson: Lesson;
  readonly status: TaskStatus;
  /** A note that comes into view with the steps. */
  readonly children: ReactNode;
}

/** The steps of a task's solution. Each command can be run or copied. */
export function Solution({ lesson, status, children }: Props) {
  const { t } = useTranslation('lessons');
  const lines = solutionLines(lesson.tasks[status.index]!, lesson, t);
  return (
    <div ref={keepInView} aria-live="off">
      <b>{t('solution.label')}</b>
      {lesson.project && <SolutionFiles lesson={lesson} index={status.index} />}
      <ol className="task-solution" data-id="lesson/solution" aria-label={t('solution')}>
        {lines.map((line, i) => (
          <li key={i}>
            {/^# .*$/.test(line) ? (
              fill(line.slice(2), status.vars)
            ) : (
              <TaskCommand text={fill(line, status.vars)} use="run" />
            )}
          </li>
        ))}
      </ol>
      {children}
    </div>
  );
}
