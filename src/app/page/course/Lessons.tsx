import { Download } from 'lucide-react';
import { useRef } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { BUILT_IN_COURSES } from '../../../lessons/builtInCourses.ts';
import { COPY_SECTION, OWN_SECTION } from '../../base/experimentFiles/experimentNames.ts';
import { ManualLink } from '../../base/kit/ManualLink.tsx';
import type { KeyAfter } from '../../base/kit/translate.ts';
import { withTexts } from '../../base/i18n/withTexts.ts';
import { Button } from '../../base/kit/Button.tsx';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { useHidesView } from '../../base/stores/useHidesView.ts';
import { returnToMap, useView } from '../../base/stores/viewStore.ts';
import type { Entry, ListedCourse } from '../curriculum/catalogue.ts';
import {
  entriesOf,
  listBuiltInCourses,
  OWN,
  taskKeys,
  turnToPage,
  useCatalogue,
} from '../curriculum/catalogue.ts';
import { closeLessonEditor, useDraft } from '../curriculum/draft/draft.ts';
import { exportProgress } from '../curriculum/exportProgress.ts';
import { CoursePage } from './CoursePage.tsx';
import { DomainsPage } from './DomainsPage.tsx';
import { ExamPage } from './ExamPage.tsx';
import { ExperimentsPage } from './ExperimentsPage.tsx';
import { OtherEntries } from './OtherEntries.tsx';
import { ProgressPage } from './ProgressPage.tsx';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { useDocuments } from '../../base/documents/documents.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { usePlayer } from '../lessons/playerStore.ts';
import { Problems } from '../curriculum/Problems.tsx';
import { useProgress } from '../curriculum/progress.ts';
import '../../base/kit/fields.css';
import '../lessons/lessons.css';
import './lessonsPage.css';

// Only this page needs every course.
listBuiltInCourses(BUILT_IN_COURSES);

const LessonEditor = late(
  async () => (await import('../authoring/LessonEditor.tsx')).LessonEditor,
  Loading,
);
const ClassPage = late(
  withTexts(['class'], async () => (await import('./class/ClassPage.tsx')).ClassPage),
  Loading,
);

const LecturesPage = late(
  withTexts(
    ['lecture', 'recording'],
    async () => (await import('../authoring/LecturesPage.tsx')).LecturesPage,
  ),
  Loading,
);

const OwnExperimentsPage = late(
  withTexts(
    ['ownExperiments'],
    async () => (await import('../authoring/experiment/OwnExperimentsPage.tsx')).OwnExperimentsPage,
  ),
  Loading,
);

const PuzzlePage = late(
  withTexts(['breaking'], async () => (await import('./PuzzlePage.tsx')).PuzzlePage),
  Loading,
);

const PAGES = new Map([
  ['', <ExperimentsPage key="experiments" />],
  ['lectures', <LecturesPage key="lectures" />],
  ['domains', <DomainsPage key="domains" />],
  [OWN_SECTION, <OwnExperimentsPage key="own" />],
  ['exam', <ExamPage key="exam" />],
  ['puzzle', <PuzzlePage key="puzzle" />],
  ['progress', <ProgressPage key="progress" />],
  ['class', <ClassPage key="class" />],
]);

/** The courses that are listed with the puzzle under Troubleshooting. */
const TROUBLESHOOTING: ReadonlySet<string> = new Set(['fix', 'incidents']);

const isFinished = (entry: Entry, done: readonly string[]): boolean =>
  taskKeys(entry).every((key) => done.includes(key));

interface CourseProps {
  readonly course: ListedCourse;
  /** Another course has its title, so its id tells them apart. */
  readonly hasNamesake: boolean;
  readonly isCurrent: boolean;
  readonly onChoose: (page: string) => void;
}

function CourseButton({ course, hasNamesake, isCurrent, onChoose }: CourseProps) {
  const { t } = useTranslation('lessons');
  const done = useProgress((p) => p.done);
  const entries = entriesOf(course);
  const finished = entries.filter((e) => isFinished(e, done));
  return (
    <button
      type="button"
      data-id={`lessons/${course.id}`}
      aria-current={isCurrent}
      onClick={() => onChoose(course.id)}
    >
      <span>
        <LessonText text={course.title} />
        {hasNamesake && <span className="dim"> ({course.id.slice(OWN.length)})</span>}
      </span>{' '}
      <small>{t('progress', { done: finished.length, all: entries.length })}</small>
      <span className="lessons-dashes">
        {entries.map((e) => (
          <i key={e.lesson.id} className={finished.includes(e) ? 'done' : ''} />
        ))}
      </span>
    </button>
  );
}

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

/** The page of all experiments and lessons, with exam, puzzle and the teacher's entries. */
export function Lessons() {
  const { t } = useTranslation('lessons');
  const { courses, problems } = useCatalogue();
  const page = useView(({ section }) => (section.startsWith(COPY_SECTION) ? OWN_SECTION : section));
  const done = useProgress((p) => p.done);
  const hasLectures = useDocuments((all) => all.some(({ kind }) => kind === 'lecture'));
  const editing = useDraft((d) => d.open);
  const inExam = usePlayer((p) => p.exam !== undefined);
  const middle = useRef<HTMLDivElement>(null);
  useHidesView();
  if (inExam) return <ClosedForExam />;
  const course = courses.find((c) => c.id === page) ?? courses[0]!;
  const all = courses.flatMap(entriesOf);
  const choose = (id: string): void => {
    flushSync(() => turnToPage(id));
    // Where the parts are stacked, the chosen page may be out of sight. The lectures have no height until they load.
    const block = id === 'lectures' ? 'start' : 'nearest';
    middle.current?.firstElementChild?.scrollIntoView({ block });
  };
  const link = (id: KeyAfter<'lessons:page.'>, to: string = id, isCurrent = id === page) => (
    <Button data-id={`lessons/${id}`} aria-current={isCurrent} onClick={() => choose(to)}>
      {t(`page.${id}`)}
    </Button>
  );
  const courseButton = (listed: ListedCourse) => (
    <CourseButton
      key={listed.id}
      course={listed}
      hasNamesake={
        listed.folder !== undefined &&
        courses.some((c) => c !== listed && plainTitle(c.title) === plainTitle(listed.title))
      }
      isCurrent={!PAGES.has(page) && listed === course}
      onChoose={choose}
    />
  );
  return (
    <div className="lessons">
      <div className="lessons-page">
        <div className="lessons-head flex-wrap">
          <h2>{t('title')}</h2>
          {link('experiments', '', page === '')}
          {link('courses', course.id, !PAGES.has(page))}
          {link('domains')}
          {hasLectures && link('saved', 'lectures', page === 'lectures')}
          <p>
            {t('count', { done: all.filter((e) => isFinished(e, done)).length, all: all.length })}
          </p>
          {link('progress')}
          <Button icon={Download} data-id="lessons/export" onClick={exportProgress}>
            {t('export')}
          </Button>
          <ManualLink page={page === '' ? 'experiments' : page === 'lectures' ? page : 'lessons'} />
        </div>
        <nav className="surface flex-column" aria-label={t('courses')}>
          {courses.filter(({ id }) => !TROUBLESHOOTING.has(id)).map(courseButton)}
          <h3 className="subheading">{t('troubleshooting')}</h3>
          {courses.filter(({ id }) => TROUBLESHOOTING.has(id)).map(courseButton)}
          <button
            type="button"
            data-id="lessons/puzzle"
            aria-current={page === 'puzzle'}
            onClick={() => choose('puzzle')}
          >
            <span>{t('page.puzzle')}</span> <small>{t('puzzle.short')}</small>
          </button>
        </nav>
        <div className="lessons-middle surface" ref={middle}>
          <article key={page}>
            <Problems problems={problems} />
            {PAGES.get(page) ?? <CoursePage course={course} />}
          </article>
        </div>
        <OtherEntries page={page} onChoose={choose} />
      </div>
      {editing && <LessonEditor onClose={closeLessonEditor} />}
    </div>
  );
}
