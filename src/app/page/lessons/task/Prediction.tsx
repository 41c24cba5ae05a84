import { useTranslation } from 'react-i18next';
import type { TaskStatus } from '../../../../course/lessons/Attempt.ts';
import type { Lesson } from '../../../../course/lessons/Lesson.ts';
import { literal } from '../../../../protocol/markup.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { guess } from '../player.ts';
import { usePlayer } from '../playerStore.ts';

/** A task's question: its options beforehand, and afterwards the prediction beside the cluster's result. */
export function Prediction({ lesson, status }: { lesson: Lesson; status: TaskStatus }) {
  const { t } = useTranslation('lessons');
  const { index, phase, observed, vars } = status;
  const chosen = usePlayer((p) => p.guesses[index]);
  const { question } = lesson.tasks[index]!;
  if (!question) return null;
  const asked = <LessonText text={question.text} vars={vars} language={lesson.language} />;
  const label = (value: string) => {
    const text = question.options.find((o) => o.value === value)?.text ?? literal(value);
    return <LessonText text={text} vars={vars} language={lesson.language} />;
  };
  if (phase === 'done') {
    return (
      <p className="prediction flex-wrap" data-id="lesson/result">
        {asked}
        <b>
          {t('predict.result')} {observed ? label(observed) : t('predict.unknown')}
        </b>
        {chosen !== undefined &&
          (chosen === observed ? (
            <b className="right">{t('predict.right')}</b>
          ) : (
            <span className="other">
              {t('predict.yours')} {label(chosen)}
            </span>
          ))}
      </p>
    );
  }
  return (
    <fieldset className="prediction flex-wrap" aria-label={t('predict')}>
      <b className="first">{t('predict')}</b>
      {asked}
      <span className="options flex-wrap">
        {question.options.map(({ value }) => (
          <button
            key={value}
            type="button"
            data-id="lesson/option"
            aria-pressed={value === chosen}
            onClick={() => guess(index, value)}
          >
            {label(value)}
          </button>
        ))}
      </span>
    </fieldset>
  );
}
