import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { showNotice } from '../../base/documents/copyStore.ts';
import { Button } from '../../base/kit/Button.tsx';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { linkOpened } from '../../base/link/linkStore.ts';
import { useHidesView } from '../../base/stores/useHidesView.ts';
import { returnToMap, useView } from '../../base/stores/viewStore.ts';
import { useCourseQuestions } from '../curriculum/coursePage.ts';
import { chooseCourse, useCoursesLoaded, useCurrentCourse } from '../curriculum/courses.ts';
import { closeLessonEditor, useLessonDraft } from '../curriculum/draft/draft.ts';
import { useProgress } from '../curriculum/progress.ts';
import { ChapterPage } from './ChapterPage.tsx';
import { IndexPage } from './IndexPage.tsx';
import { CourseLayout } from './layout/CourseLayout.tsx';
import { isTeaching, learnerPageOf } from './layout/sections.ts';
import { LearnerRail } from './LearnerRail.tsx';
import { reachedChapter } from './mainAction.ts';
import '../../base/kit/fields.css';
import { useRootClass } from '../../base/kit/useRootClass.ts';
import '../lessons/lessons.css';
import './lessonsPage.css';

const LessonEditor = late(async () => (await import('./teach/ItemEditor.tsx')).ItemEditor, Loading);

const TeachPage = late(async () => (await import('./teach/TeachPage.tsx')).TeachPage, Loading);

const TestPage = late(async () => {
  // An exam or a puzzle must not start while the user's cluster and lesson are still being restored.
  const [code] = await Promise.all([import('./TestPage.tsx'), linkOpened]);
  return code.TestPage;
}, Loading);

const VersionDialog = late(async () => (await import('./VersionDialog.tsx')).VersionDialog);

const ProgressPage = late(async () => (await import('./ProgressPage.tsx')).ProgressPage, Loading);

/** The page hides the task, so it leads back there. A block shows both. */
function ClosedForExam() {
  const { t } = useTranslation('lessons');
  const hidesTask = useView((s) => s.inPlace === 'lessons');
  return (
    <div className="lessons-closed flex-wrap">
      <p className="dim">{t('exam.closed')}</p>
      {hidesTask && (
        <Button data-id="exam/back" onClick={returnToMap}>
          {t('exam.back')}
        </Button>
      )}
    </div>
  );
}

function LearnerPage() {
  const { t } = useTranslation('coursePage');
  const course = useCurrentCourse();
  const page = useView(({ section }) => learnerPageOf(section));
  const chosen = useView((view) => view.chapter);
  const reached = useProgress((progress) => reachedChapter(course, progress));
  const chapter =
    page === 'chapter' ? (course.chapters.find(({ id }) => id === chosen) ?? reached) : undefined;
  const isNamed = useView(({ section }) => section === course.id);
  useEffect(() => {
    // The course of a link must stay the current one in the other sections.
    if (isNamed) chooseCourse(course.id);
  }, [isNamed, course.id]);
  return (
    <CourseLayout rail={<LearnerRail course={course} shown={chapter} />}>
      {chapter && (
        <ChapterPage key={`${course.id}/${chapter.id}`} course={course} chapter={chapter} />
      )}
      {page === 'chapter' && !chapter && <p className="empty-state fills">{t('noChapters')}</p>}
      {page === 'index' && <IndexPage course={course} />}
      {page === 'test' && <TestPage />}
      {page === 'progress' && <ProgressPage course={course} />}
    </CourseLayout>
  );
}

/** The course page. It needs neither the engine nor the content of any item. */
export function Lessons() {
  const teaches = useView(({ section }) => isTeaching(section));
  const isEditing = useLessonDraft((draft) => draft.open);
  const isLoaded = useCoursesLoaded();
  const isAsking = useCourseQuestions((questions) => questions.length > 0);
  const inExam = useIsOpen('exam');
  useRootClass('shows-lessons', !inExam);
  useHidesView();
  // A notice must not follow the learner into a lesson, where its Undo would be a trap.
  useEffect(() => {
    return () => showNotice(undefined);
  }, []);
  if (inExam) return <ClosedForExam />;
  if (!isLoaded) return <Loading />;
  return (
    <div className="lessons">
      {teaches ? <TeachPage /> : <LearnerPage />}
      {isEditing && <LessonEditor onClose={closeLessonEditor} />}
      {isAsking && <VersionDialog />}
    </div>
  );
}
