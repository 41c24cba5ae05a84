import { Lightbulb } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { KeyAfter } from '../../../base/kit/translate.ts';
import type { TaskStatus } from '../../../../course/lessons/Attempt.ts';
import type { ExamResult } from '../../../../course/lessons/Progress.ts';
import { wayOn } from '../../../../course/lessons/wayOn.ts';
import { NextLabel } from '../../curriculum/bar/NextButton.tsx';
import type { Next } from '../../curriculum/bar/useNext.ts';
import { useNext } from '../../curriculum/bar/useNext.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { DRAFT } from '../../curriculum/catalogue.ts';
import { showIndex } from '../../curriculum/coursePage.ts';
import { openInEditor } from './openInEditor.ts';
import { finishExam, openExamTask } from '../exam.ts';
import { lessonKey } from '../lessonKey.ts';
import { fastForward, nextTask } from '../player.ts';
import { usePlayer } from '../playerStore.ts';
import { resetTask, resetToReference } from '../resetTask.ts';
import { Button } from '../../../base/kit/Button.tsx';

type Action = readonly [id: KeyAfter<'lessons:do.'> | 'hint' | 'next', run: () => unknown];

function examAction(exam: ExamResult, { lesson }: Entry, { phase }: TaskStatus): Action {
  const at = exam.tasks.findIndex((t) => t.lesson === lesson.id);
  if (phase === 'stuck') return ['reset', resetTask];
  const next = exam.tasks.findIndex((t, i) => i > at && !t.passed);
  if (next < 0) return ['submit', finishExam];
  return [phase === 'done' ? 'continue' : 'skip', () => openExamTask(exam, next)];
}

function lessonAction({ entry, status, onSolve }: Props, next: Next | undefined): Action {
  const { phase, index } = status;
  const { tasks } = entry.lesson;
  if (phase === 'open') return ['help', onSolve];
  const reset: Action = status.hasOwnFiles ? ['reference', resetToReference] : ['reset', resetTask];
  if (phase !== 'done') return wayOn(status) === 'reset' ? reset : ['forward', fastForward];
  if (tasks[index + 1]) return ['continue', nextTask];
  if (entry.course === DRAFT) return ['back', () => openInEditor()];
  return next ? ['next', next.open] : ['all', () => showIndex('')];
}

interface Props {
  readonly entry: Entry;
  readonly status: TaskStatus;
  /** The next hint or the solution, which come before Do it for me. */
  readonly hint: { readonly label: string; readonly show: () => void } | undefined;
  readonly onSolve: () => void;
}

/** The button that leads on from any state. It stays the same element, so that it keeps the focus. */
export function MainButton(props: Props) {
  const { entry, status, hint } = props;
  const { t } = useTranslation('lessons');
  const { exam, solving, forwarding } = usePlayer();
  const next = useNext(lessonKey(entry));
  const action = exam ? examAction(exam, entry, status) : lessonAction(props, next);
  const [id, run]: Action = hint ? ['hint', hint.show] : action;
  const busy = (id === 'help' && solving) || (id === 'forward' && forwarding);
  const primary = status.phase === 'done' || status.phase === 'stuck';
  return (
    <Button
      look={primary ? 'primary' : 'outlined'}
      className={id === 'next' ? 'next-button' : undefined}
      data-id={`lesson/${id}`}
      aria-disabled={busy}
      onClick={(e) => {
        // The second click of a double click would hit the next action.
        if (!busy && e.detail < 2) run();
      }}
    >
      {id === 'hint' && <Lightbulb size={14} aria-hidden />}
      {id === 'next' ? <NextLabel next={next!} /> : id === 'hint' ? hint?.label : t(`do.${id}`)}
    </Button>
  );
}
