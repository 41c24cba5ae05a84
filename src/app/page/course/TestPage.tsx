import { useTranslation } from 'react-i18next';
import { useProgress } from '../curriculum/progress.ts';
import { ExamCard } from './ExamCard.tsx';
import { ExamResults } from './ExamResults.tsx';
import { PuzzleCard } from './PuzzleCard.tsx';

/** The practice exam with its results, and the puzzle. */
export function TestPage() {
  const { t } = useTranslation('coursePage');
  const exams = useProgress((progress) => progress.exams);
  return (
    <article className="course-section">
      <h2>{t('test')}</h2>
      <div className="course-tests">
        <ExamCard />
        <PuzzleCard />
      </div>
      <ExamResults exams={exams} />
    </article>
  );
}
