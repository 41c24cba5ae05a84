import { useMemo } from 'react';
import { createPortal } from 'react-dom';
import { resolveCourse } from '../../../../course/lessons/course/resolveCourse.ts';
import type { CourseChapter, Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { linkOpened } from '../../../base/link/linkStore.ts';
import { useBarSlot } from '../../../base/stores/lessonStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { BUILT_IN_COURSE, BUILT_IN_ITEMS } from '../../curriculum/builtInSyllabus.ts';
import { courseFileOf } from '../../curriculum/courseFiles.ts';
import { useCurrentCourse } from '../../curriculum/courses.ts';
import { CourseLayout } from '../layout/CourseLayout.tsx';
import { EditNotice } from './EditNotice.tsx';
import { ShareButton } from './ShareButton.tsx';
import { TeachChapter } from './TeachChapter.tsx';
import { TeachRail } from './TeachRail.tsx';
import '../../../base/kit/fields.css';
import './teach.css';

const ClassPage = late(async () => (await import('../class/ClassPage.tsx')).ClassPage, Loading);
const MaterialPage = late(async () => {
  // A lecture must not start while the user's cluster is still being restored.
  const [code] = await Promise.all([import('./MaterialPage.tsx'), linkOpened]);
  return code.MaterialPage;
}, Loading);

/** Returns the titles and prerequisites of all chapters, including the unticked ones. */
function allChapters({ id }: Syllabus): readonly CourseChapter[] {
  const file = courseFileOf(id);
  const chapters = file.chapters.map(({ hidden: _, ...entry }) => entry);
  return resolveCourse(
    { ...file, chapters },
    { items: BUILT_IN_ITEMS, chapters: BUILT_IN_COURSE.chapters },
  ).chapters;
}

/** The course page for teachers, with Class and My material. */
export function TeachPage() {
  const course = useCurrentCourse();
  const section = useView((view) => view.section);
  const chosen = useView((view) => view.chapter);
  const bar = useBarSlot();
  const chapters = useMemo(() => allChapters(course), [course]);
  const shown = chapters.some(({ id }) => id === chosen) ? chosen : course.chapters[0]?.id;
  const current = section === 'teach' ? chapters.find(({ id }) => id === shown) : undefined;
  return (
    <>
      <CourseLayout rail={<TeachRail course={course} chapters={chapters} current={current} />}>
        {current && (
          <TeachChapter key={current.id} course={course} chapters={chapters} id={current.id} />
        )}
        {!current && (section === 'class' ? <ClassPage /> : <MaterialPage />)}
      </CourseLayout>
      {bar && createPortal(<ShareButton course={course} />, bar)}
      <EditNotice />
    </>
  );
}
