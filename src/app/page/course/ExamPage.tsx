import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { EXAM } from '../../../lessons/drawExam.ts';
import { startExam } from '../lessons/exam.ts';
import { useProgress } from '../curriculum/progress.ts';
import { Button } from '../../base/kit/Button.tsx';
import { ExamResults } from './ExamResults.tsx';

/** Starts an exam, and lists the results of earlier ones. */
export function ExamPage() {
  const { t } = useTranslation('lessons');
  const exams = useProgress((p) => p.exams);
  const [seed, setSeed] = useState(() => String(1000 + Math.floor(Math.random() * 9000)));
  return (
    <>
      <header className="flex-wrap">
        <h3>{t('page.exam')}</h3>
        <p className="dim">{t('exam.about', { ...EXAM })}</p>
      </header>
      <form
        className="fields flex-wrap"
        onSubmit={(e) => {
          e.preventDefault();
          void startExam(Number(seed));
        }}
      >
        <label>
          {t('exam.seed')}{' '}
          <input
            type="number"
            required
            min={0}
            max={999_999_999}
            value={seed}
            onChange={(e) => setSeed(e.target.value)}
          />
        </label>
        <Button look="primary" type="submit" data-id="exam/start">
          {t('exam.start')}
        </Button>
        <span className="dim">{t('exam.same')}</span>
      </form>
      <ExamResults exams={exams} />
    </>
  );
}
