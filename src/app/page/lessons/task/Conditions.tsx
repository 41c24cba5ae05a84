import { Circle, CircleCheck, CircleDashed, Ellipsis } from 'lucide-react';
import { useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { TaskStatus } from '../../../../course/lessons/Attempt.ts';
import type { Condition } from '../../../../course/lessons/conditions.ts';
import { listedConditions, saysFinding } from '../../../../course/lessons/conditions.ts';
import { excerpt } from '../../../../course/lessons/findings.ts';
import type { Lesson } from '../../../../course/lessons/Lesson.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { foundOf, checkLabel } from '../conditionTexts.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { useApplying } from '../../../panels/editor/apply/applying.ts';
import { waitsForApply } from '../project/taskCompletion.ts';
import { keepInView } from './keepInView.ts';
import '../../../base/kit/progressBar.css';

const MARKS = { met: CircleCheck, unmet: CircleDashed, unknown: Circle };

interface Props {
  readonly lesson: Lesson;
  readonly status: TaskStatus;
}

function Tick({
  lesson,
  status: { vars },
  condition,
  isQuiet,
}: Props & { condition: Condition; isQuiet: boolean }) {
  const { t } = useTranslation('lessons');
  const { index, check, result, isMasked } = condition;
  const state = result ? (result.passed ? 'met' : 'unmet') : 'unknown';
  const Mark = MARKS[state];
  const label = isMasked ? t('condition', { n: index + 1 }) : checkLabel(check, t);
  const found = result && !isQuiet && foundOf(check, result, t);
  const languageOf = (isOwn: boolean) => (isOwn ? lesson.language : undefined);
  return (
    <li data-id="lesson/condition" data-state={state}>
      <Mark size={14} strokeWidth={2.25} aria-label={t(`condition.${state}`)} />
      <p>
        {state !== 'met' && !isMasked && !lesson.project && (
          <span className="dim">{t('condition.goal')} </span>
        )}
        <LessonText text={label} vars={vars} language={languageOf(label === check.label)} />{' '}
        {found && (
          <span className="task-found">
            <b>{t('condition.now')}</b>{' '}
            <LessonText
              text={found}
              vars={{ ...vars, value: excerpt(result.value ?? '') }}
              language={languageOf(found === check.found)}
            />
          </span>
        )}
      </p>
    </li>
  );
}

/** The conditions of an open task as live ticks, and for how long they have held. */
export function Conditions({ lesson, status }: Props) {
  const { t } = useTranslation('lessons');
  const task = lesson.tasks[status.index]!;
  const listed = listedConditions(task.check, status.results ?? [], !useCan('seeCauses'));
  const hasTried = status.hasActed === true || status.phase !== 'open';
  const list = useRef<HTMLUListElement>(null);
  const failing = hasTried ? listed.findIndex(({ result }) => result?.passed === false) : -1;
  useLayoutEffect(() => {
    const show = () => keepInView(list.current!.children[failing] ?? null, list.current!);
    let release = show();
    // Each Apply brings it back, also if the same goal fails again.
    const unsubscribe = useApplying.subscribe(({ pending }, was) => {
      if (!pending || was.pending) return;
      release?.();
      release = show();
    });
    return () => {
      unsubscribe();
      release?.();
    };
  }, [failing]);
  return (
    // Findings change too often to be read aloud.
    <div className="task-conditions" data-project={lesson.project} aria-live="off">
      {lesson.project && (
        <p className="dim">{t(waitsForApply(task) ? 'project.goals' : 'project.otherGoals')}</p>
      )}
      <ul ref={list} aria-label={t('conditions')}>
        {listed.map((condition) => (
          <Tick
            key={condition.index}
            lesson={lesson}
            status={status}
            condition={condition}
            isQuiet={!saysFinding(condition, listed, hasTried)}
          />
        ))}
        {listed.length < task.check.length && (
          <li className="more">
            <Ellipsis size={14} aria-hidden />
            {t('condition.more')}
          </li>
        )}
      </ul>
      {task.for > 0 && (
        <label className="task-hold flex-row" data-id="lesson/hold">
          {t('holding', { seconds: task.for })}
          <progress className="progress-bar" max={task.for} value={status.held ?? 0} />
        </label>
      )}
    </div>
  );
}
