import { Timer } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { EXAM } from '../../../course/lessons/drawExam.ts';
import { startExam } from '../lessons/exam.ts';
import { Button } from '../../base/kit/Button.tsx';

/** Starts an exam. */
export function ExamCard() {
  const { t } = useTranslation('lessons');
  const [seed, setSeed] = useState(() => String(1000 + Math.floor(Math.random() * 9000)));
  return (
    <section>
      <h3 className="flex-row">
        <Timer size={20} aria-hidden />
        {t('page.exam')}
      </h3>
      <p className="course-lead">
        {t('exam.about', { ...EXAM })} {t('exam.same')}
      </p>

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
      </form>
    </section>
  );
}
