import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { chooseChapter, useView } from '../../../base/stores/viewStore.ts';
import { BUILT_IN_COURSE } from '../../curriculum/builtInSyllabus.ts';
import { turnToPage } from '../../curriculum/coursePage.ts';
import { chooseCourse, findCourse, removeCourse, useCourses } from '../../curriculum/courses.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';

function switchTo(id: string): void {
  const { section } = useView.getState();
  turnToPage(findCourse(section) ? '' : section);
  chooseChapter('');
  chooseCourse(id);
}

function Title({ course }: { course: Syllabus }) {
  const { t } = useTranslation('coursePage');
  if (plainTitle(course.title) !== plainTitle(BUILT_IN_COURSE.title))
    return <LessonText text={course.title} />;
  return (
    <span>
      {t('motto.first')} <span className="dim">{t('motto.second')}</span>
    </span>
  );
}

/** The title of a course. If there are others, it is a menu of them. */
export function CourseTitle({ course }: { course: Syllabus }) {
  const { t } = useTranslation('coursePage');
  const courses = useCourses();
  const entryOf = ({ id, title }: Syllabus): MenuEntry => {
    const name = plainTitle(title);
    const hasNamesake = courses.some(
      (other) => other.id !== id && plainTitle(other.title) === name,
    );
    return {
      id: `lessons/${id}`,
      label: hasNamesake && id.startsWith(OWN) ? `${name} (${id.slice(OWN.length)})` : name,
      checked: id === course.id,
      act: () => switchTo(id),
    };
  };
  const remove: MenuEntry = {
    id: 'course/remove',
    label: t('remove'),
    apart: true,
    act() {
      switchTo(BUILT_IN_COURSE.id);
      removeCourse(course.id);
    },
  };
  return (
    <h2 data-id="course/title">
      {courses.some(({ id }) => id !== course.id) ? (
        <LazyMenu
          name={plainTitle(course.title)}
          title={t('courses')}
          dataId="course/menu"
          className="unstyled flex-spread"
          entries={() => [...courses.map(entryOf), ...(course.id.startsWith(OWN) ? [remove] : [])]}
        >
          <Title course={course} />
          <ChevronDown size={18} aria-hidden />
        </LazyMenu>
      ) : (
        <Title course={course} />
      )}
    </h2>
  );
}
