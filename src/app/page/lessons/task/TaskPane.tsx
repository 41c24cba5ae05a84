import { Check } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { useWaiting } from '../../../base/kit/drawn.ts';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import { useView } from '../../../base/stores/viewStore.ts';
import { BackgroundLink } from '../../curriculum/bar/BackgroundLink.tsx';
import type { Entry } from '../../curriculum/catalogue.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { lessonKey } from '../lessonKey.ts';
import { usePlayer } from '../playerStore.ts';
import { ExamHead } from './ExamHead.tsx';
import { UndoReset } from './Reset.tsx';
import { TaskBody } from './TaskBody.tsx';
import { TaskMenu } from './TaskMenu.tsx';
import { useSolve } from './useSolve.ts';
import { usePageTitle } from '../../../base/kit/usePageTitle.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import '../lessons.css';
import './task.css';

function LessonHead({ entry }: { entry: Entry }) {
  const { lesson } = entry;
  const { t } = useTranslation('lessons');
  const status = usePlayer((p) => p.status);
  const done = (status?.index ?? 0) + Number(status?.phase === 'done');
  const isSolved = done === lesson.tasks.length;
  // The explanation would give a hidden fault away.
  const hasFault = lesson.tasks.some((task) => (task.causes ?? lesson.causes) === 'hidden');
  return (
    <header>
      <h2>
        <LessonText text={lesson.title} language={lesson.language} />
      </h2>
      <div className="task-progress flex-wrap">
        <ol
          className="task-marks flex-wrap"
          aria-label={t('progress', { done, all: lesson.tasks.length })}
        >
          {lesson.tasks.map(({ id }, i) => (
            <li
              key={id}
              data-id={`task/${lesson.id}.${id}`}
              className={i < done ? 'done' : ''}
              aria-current={i === status?.index}
            >
              {i < done ? <Check size={12} strokeWidth={3} aria-label={t('isDone')} /> : i + 1}
            </li>
          ))}
        </ol>
        {status && (isSolved || !hasFault) && (
          <BackgroundLink itemKey={lessonKey(entry)} isSolved={isSolved} isShort />
        )}
      </div>
    </header>
  );
}

/** The current task with its help and progress. */
export function TaskPane() {
  const { t } = useTranslation('lessons');
  const { entry, status, error, exam } = usePlayer();
  const isCovered = useView(({ inPlace }) => inPlace === 'lessons');
  usePageTitle(entry && !exam && !isCovered ? plainTitle(entry.lesson.title) : undefined);
  const phase = error ? 'failed' : (status?.phase ?? 'preparing');
  useWaiting(entry !== undefined && phase === 'preparing');
  const solve = useSolve(status);
  if (!entry) return null;
  return (
    <section className="task-pane" aria-label={t('strip')} data-id="region/task" data-phase={phase}>
      {exam ? <ExamHead exam={exam} lesson={entry.lesson.id} /> : <LessonHead entry={entry} />}
      <TaskMenu entry={entry} onSolve={solve.run} />
      {phase === 'preparing' && <output className="task-text dim grow">{t('preparing')}</output>}
      {error && (
        <div className="task-text grow" role="alert">
          <p className="task-warning">{t('failed')}</p>
          <Verbatim className="code-block">{error}</Verbatim>
          <UndoReset />
        </div>
      )}
      {!error && status && <TaskBody entry={entry} status={status} solve={solve} />}
    </section>
  );
}
