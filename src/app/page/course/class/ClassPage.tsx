import { Download } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { BUILT_IN_COURSES } from '../../../../course/lessons/builtInCourses.ts';
import {
  chapterOutlines,
  followsChapters,
} from '../../../../course/lessons/class/chapterOutlines.ts';
import type { TaskColumn } from '../../../../course/lessons/class/classTable.ts';
import {
  classTable,
  hardestTasks,
  TASKS_MAX,
} from '../../../../course/lessons/class/classTable.ts';
import { courseOutline, listBuiltInCourses, useCatalogue } from '../../curriculum/catalogue.ts';
import { findCourse, useCurrentCourse } from '../../curriculum/courses.ts';
import { FileButton } from '../../curriculum/FileButton.tsx';
import { CourseLink } from '../../curriculum/bar/CourseLink.tsx';
import { openLesson } from '../../lessons/player.ts';
import { siblingUrl } from '../../../base/link/experimentUrl.ts';
import { openChosen } from '../openFiles.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { ClassNotes } from './ClassNotes.tsx';
import { setClass, useStudents } from './classStore.ts';
import { ClassTable, STATES } from './ClassTable.tsx';
import { downloadClass } from './downloadClass.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { entryOf, taskName } from './taskName.ts';
import { WrongGuesses } from './WrongGuesses.tsx';
import './class.css';

// The table names the tasks of every lesson.
listBuiltInCourses(BUILT_IN_COURSES);

function HardTask({ column }: { column: TaskColumn }) {
  const { key, lesson, n, counts } = column;
  const { t } = useTranslation('class');
  const entry = entryOf(column);
  const title = `${plainTitle(lesson.title)} · ${t('task', { n })}`;
  return (
    <li className="error-note">
      <b>
        {entry ? (
          <CourseLink
            href={siblingUrl({ lesson: key.split('.')[0]! })}
            onOpen={() => openLesson(entry)}
          >
            {title}
          </CourseLink>
        ) : (
          title
        )}
      </b>
      <p className="flex-wrap">{taskName(column)}</p>
      <p className="flex-wrap">
        {(['stuck', 'helped'] as const)
          .filter((state) => counts[state] > 0)
          .map((state) => (
            <span key={state}>
              <i className={`class-mark ${state}`} /> {t(`${state}.count`, { n: counts[state] })}
            </span>
          ))}
      </p>
    </li>
  );
}

function Legend() {
  const { t } = useTranslation('class');
  return (
    <p className="class-legend flex-wrap">
      {STATES.map((state) => (
        <span key={state}>
          <i className={`class-mark ${state}`} /> {t(state)}
        </span>
      ))}
    </p>
  );
}

/** The progress files of a class as one table, with the tasks at which it is stuck. */
export function ClassPage() {
  const { t } = useTranslation('class');
  const students = useStudents();
  const courses = useCatalogue((c) => c.courses);
  const current = useCurrentCourse();
  const all = useMemo(() => {
    const listed = courses.map(courseOutline);
    const taken = students.flatMap(({ place }) => findCourse(place?.course ?? '') ?? []);
    const course = taken.includes(current) ? current : (taken[0] ?? current);
    return classTable(
      students,
      followsChapters(students) ? chapterOutlines(course, listed) : listed,
    );
  }, [students, courses, current]);
  const columns = all.slice(0, TASKS_MAX);
  const hardest = hardestTasks(columns);
  const hasStudents = students.length > 0;
  return (
    <article className="class-page course-section">
      <h2>{t('title')}</h2>
      <header className="flex-wrap">
        <p className="dim">{t('about')}</p>
        <FileButton dataId="class/add" accept=".json" multiple onFiles={openChosen}>
          {t('add')}
        </FileButton>
        {hasStudents && (
          <>
            <Button
              icon={Download}
              data-id="class/csv"
              onClick={() => downloadClass(students, columns, t)}
            >
              {t('csv')}
            </Button>
            <Button look="bare" onClick={() => setClass()}>
              {t('clear')}
            </Button>
          </>
        )}
      </header>
      {!hasStudents && <p className="class-empty empty-state">{t('empty')}</p>}
      <ClassNotes students={students} />
      <WrongGuesses students={students} />
      {hardest.length > 0 && (
        <section className="class-hardest" aria-label={t('hardest')}>
          <h3>{t('hardest')}</h3>
          <ol className="spaced">
            {hardest.map((column) => (
              <HardTask key={column.key} column={column} />
            ))}
          </ol>
        </section>
      )}
      {hasStudents && <ClassTable students={students} columns={columns} hardest={hardest} />}
      {hasStudents && (columns.length > 0 ? <Legend /> : <p className="dim">{t('nothing')}</p>)}
      {all.length > TASKS_MAX && <p role="alert">{t('cut', { n: TASKS_MAX })}</p>}
    </article>
  );
}
