import { ArrowRight, Check } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Entry, ListedCourse } from '../curriculum/catalogue.ts';
import { entriesOf, removeCourse, taskKeys } from '../curriculum/catalogue.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { useProgress } from '../curriculum/progress.ts';
import { Button } from '../../base/kit/Button.tsx';
import { LessonLink } from './LessonLink.tsx';

function Row({ entry, n, isNext }: { entry: Entry; n: number; isNext: boolean }) {
  const { t } = useTranslation('lessons');
  const { title, about, language, minutes, tasks } = entry.lesson;
  const done = useProgress((p) => taskKeys(entry).filter((key) => p.done.includes(key)).length);
  const finished = done === tasks.length;
  const facts = [
    done > 0 && !finished && t('progress', { done, all: tasks.length }),
    minutes && t('minutes', { minutes }),
  ];
  return (
    <LessonLink entry={entry}>
      <span className="task-marks flex-wrap">
        <span className={finished ? 'done' : ''}>
          {finished ? <Check size={12} strokeWidth={3} aria-label={t('isDone')} /> : n}
        </span>
      </span>
      <b>
        <LessonText text={title} language={language} />
      </b>
      <span className="about">
        <LessonText text={about} language={language} />
      </span>
      {isNext && (
        <span className="lesson-next flex-row">
          {t(n === 1 && done === 0 ? 'begin' : 'goOn')} <ArrowRight size={14} aria-hidden />
        </span>
      )}
      <small>{facts.filter(Boolean).join(' · ')}</small>
    </LessonLink>
  );
}

/** The lessons of one course. */
export function CoursePage({ course }: { course: ListedCourse }) {
  const { t } = useTranslation('lessons');
  const next = useProgress((p) =>
    entriesOf(course).findIndex((e) => taskKeys(e).some((key) => !p.done.includes(key))),
  );
  return (
    <>
      <header className="flex-wrap">
        <h3>
          <LessonText text={course.title} />
        </h3>
        <p className="dim">
          <LessonText text={course.about} /> {t('about')}
        </p>
        {course.folder && (
          <Button look="link" onClick={() => removeCourse(course.id)}>
            {t('remove')}
          </Button>
        )}
      </header>
      <ol className="lesson-cards">
        {entriesOf(course).map((entry, i) => (
          <li key={entry.lesson.id}>
            <Row entry={entry} n={i + 1} isNext={i === next} />
          </li>
        ))}
      </ol>
    </>
  );
}
