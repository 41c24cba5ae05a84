import { Check, X } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { ExamResult } from '../../../course/lessons/Progress.ts';
import { duration } from '../../base/kit/clock.ts';
import { findPosition } from '../curriculum/bar/findPosition.ts';
import { ItemLink } from '../curriculum/bar/ItemLink.tsx';
import { BUILT_IN_COURSE } from '../curriculum/builtInSyllabus.ts';
import { LessonText } from '../curriculum/LessonText.tsx';

function LessonLink({ id }: { id: string }) {
  const found = findPosition([BUILT_IN_COURSE], `lesson/${id}`);
  if (!found) return id;
  return (
    <ItemLink {...found}>
      <LessonText text={found.item.title} />
    </ItemLink>
  );
}

/** Finished exams, each task with a link to its lesson. */
export function ExamResults({ exams }: { exams: readonly ExamResult[] }) {
  const { t, i18n } = useTranslation('lessons');
  return exams.map(({ seed, begun, seconds, tasks }) => (
    <div key={begun} className="exam-result" data-id="exam/result">
      <h3>
        <b>{t('exam.score', { done: tasks.filter((x) => x.passed).length, all: tasks.length })}</b>{' '}
        <small>
          {t('exam.number', { seed: String(seed) })} · {duration(seconds * 1e6)} ·{' '}
          {new Date(begun).toLocaleDateString(i18n.language)}
        </small>
      </h3>
      <ol className="lesson-links flex-wrap">
        {tasks.map(({ lesson, passed }) => (
          <li key={lesson} className="flex-row">
            {passed ? (
              <Check size={14} className="passed" aria-label={t('isDone')} />
            ) : (
              <X size={14} className="missed" aria-label={t('exam.missed')} />
            )}
            <LessonLink id={lesson} />
          </li>
        ))}
      </ol>
    </div>
  ));
}
