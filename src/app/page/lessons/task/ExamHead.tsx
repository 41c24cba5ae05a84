import { Check } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamResult } from '../../../../course/lessons/Progress.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { openExamTask, secondsLeft } from '../exam.ts';

/** The exam's clock, and a button for each task. */
export function ExamHead({ exam, lesson }: { exam: ExamResult; lesson: string }) {
  const { t } = useTranslation('lessons');
  const [left, setLeft] = useState(() => secondsLeft(exam));
  useEffect(() => {
    return pageClock.every(500, () => setLeft(secondsLeft(exam)));
  }, [exam]);
  const time = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`;
  return (
    <header className="exam">
      <h2>
        {t('exam.number', { seed: String(exam.seed) })} ·{' '}
        <span role="timer">{t('exam.left', { time })}</span>
      </h2>
      <div className="task-marks flex-wrap">
        {exam.tasks.map((task, i) => (
          <button
            key={task.lesson}
            type="button"
            className={task.passed ? 'done' : ''}
            aria-label={t('task', { n: i + 1 }) + (task.passed ? `, ${t('isDone')}` : '')}
            aria-current={task.lesson === lesson}
            disabled={task.passed || task.lesson === lesson}
            onClick={() => void openExamTask(exam, i)}
          >
            {task.passed ? <Check size={12} strokeWidth={3} aria-hidden /> : i + 1}
          </button>
        ))}
      </div>
    </header>
  );
}
