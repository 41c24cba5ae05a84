import { Check, Download, List, Timer } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { isChapterDone, isItemDone, mainItems } from '../../../course/lessons/course/itinerary.ts';
import type { CourseChapter, Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { chooseChapter, useView } from '../../base/stores/viewStore.ts';
import { turnToPage } from '../curriculum/coursePage.ts';
import { useProgress } from '../curriculum/progress.ts';
import { ChapterRail, ChapterRow, SectionButton } from './layout/ChapterRail.tsx';
import { learnerPageOf } from './layout/sections.ts';
import { reachedChapter } from './mainAction.ts';

const PAGES = [
  ['index', List, 'index'],
  ['test', Timer, 'test'],
  ['progress', Download, 'handIn'],
] as const;

/** The chapters with the learner's progress, above Index, Test yourself and Hand in. */
export function LearnerRail({
  course,
  shown,
}: {
  course: Syllabus;
  shown: CourseChapter | undefined;
}) {
  const { t } = useTranslation('coursePage');
  const progress = useProgress();
  const section = useView((view) => view.section);
  const reached = reachedChapter(course, progress);
  const finished = course.chapters.filter((chapter) => isChapterDone(chapter, progress));
  const count = course.chapters.length;
  const summary =
    finished.length > 0 ? t('done', { done: finished.length, count }) : t('size', { count });
  return (
    <ChapterRail
      course={course}
      subtitle={[progress.name.trim(), summary].filter(Boolean).join(' · ')}
      foot={PAGES.map(([page, icon, name]) => (
        <SectionButton
          key={page}
          section={page}
          icon={icon}
          isCurrent={learnerPageOf(section) === page}
        >
          {t(name)}
        </SectionButton>
      ))}
    >
      {course.chapters.map((chapter, index) => {
        const items = mainItems(chapter);
        const done = items.filter((item) => isItemDone(item, progress)).length;
        const isDone = finished.includes(chapter);
        return (
          <ChapterRow
            key={chapter.id}
            chapter={chapter}
            number={index + 1}
            isCurrent={chapter === shown}
            state={isDone ? 'done' : chapter === reached ? 'next' : undefined}
            onChoose={() => {
              turnToPage(section === course.id ? section : '');
              chooseChapter(chapter.id);
            }}
          >
            {isDone && <Check size={16} className="passed" aria-label={t('lessons:isDone')} />}
            {!isDone && done > 0 && (
              <small>{t('lessons:progress', { done, all: items.length })}</small>
            )}
          </ChapterRow>
        );
      })}
    </ChapterRail>
  );
}
