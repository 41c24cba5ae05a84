import { Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { withTexts } from '../../base/i18n/withTexts.ts';
import { late } from '../../base/kit/late.tsx';
import { MapSwitch } from '../../base/kit/MapSwitch.tsx';
import { useLessonOpen } from '../../base/stores/lessonStore.ts';
import { useHidesView } from '../../base/stores/useHidesView.ts';
import { entriesOf, taskKeys, turnToPage, useCatalogue } from './catalogue.ts';
import { useClass } from './class/classStore.ts';
import { closeLessonEditor, editLesson, useDraft } from './editor/draft.ts';
import { CoursePage } from './index/CoursePage.tsx';
import { DomainsPage } from './index/DomainsPage.tsx';
import { ExamPage } from './index/ExamPage.tsx';
import { FileButton } from './index/FileButton.tsx';
import { ProgressPage } from './index/ProgressPage.tsx';
import { LessonText } from './LessonText.tsx';
import { openChosen } from './openFiles.ts';
import { usePlayer } from './playerStore.ts';
import { Problems } from './Problems.tsx';
import { useProgress } from './progress.ts';
import '../../base/kit/fields.css';
import './lessons.css';

const LessonEditor = late(async () => (await import('./editor/LessonEditor.tsx')).LessonEditor);
const ClassPage = late(
  withTexts(['class'], async () => (await import('./class/ClassPage.tsx')).ClassPage),
);

const LecturesPage = late(
  withTexts(['lecture'], async () => (await import('./lecture/LecturesPage.tsx')).LecturesPage),
);

const PAGES = new Map([
  ['lectures', <LecturesPage key="lectures" />],
  ['domains', <DomainsPage key="domains" />],
  ['exam', <ExamPage key="exam" />],
  ['progress', <ProgressPage key="progress" />],
  ['class', <ClassPage key="class" />],
]);

/** The index of all lessons, by course and by exam domain, with the exam and the progress. */
export function Lessons() {
  const { t } = useTranslation('lessons');
  const { courses, page, problems } = useCatalogue();
  const done = useProgress((p) => p.done);
  const editing = useDraft((d) => d.open);
  const inExam = usePlayer((p) => p.exam !== undefined);
  // Below the task strip the dock is too low for the index.
  const [whole, setWhole] = useState(useLessonOpen.getState);
  useHidesView(whole);
  const showsClass = useClass((students) => students.length > 0) && page === 'class';
  const [showedClass, setShowedClass] = useState(false);
  if (showsClass !== showedClass) {
    setShowedClass(showsClass);
    setWhole(whole || showsClass);
  }
  if (inExam) return <p className="lessons-closed dim">{t('exam.closed')}</p>;
  const course = courses.find((c) => c.id === page) ?? courses[0]!;
  const link = (id: string, label: ReactNode, count?: string) => (
    <button
      key={id}
      type="button"
      data-id={`lessons/${id}`}
      aria-current={id === (PAGES.has(page) ? page : course.id)}
      onClick={() => turnToPage(id)}
    >
      {label} {count && <small>{count}</small>}
    </button>
  );
  return (
    <div className={whole ? 'lessons whole' : 'lessons'}>
      <nav aria-label={t('courses')}>
        {courses.map((c) => {
          const finished = entriesOf(c).filter((e) =>
            taskKeys(e).every((key) => done.includes(key)),
          );
          return link(
            c.id,
            <LessonText text={c.title} />,
            t('progress', { done: finished.length, all: c.lessons.length }),
          );
        })}
        <hr />
        {[...PAGES.keys()].map((id) => link(id, t(`page.${id}`)))}
        <footer>
          <button
            type="button"
            className="btn"
            data-id="lessons/write"
            onClick={() => editLesson()}
          >
            <Pencil size={14} aria-hidden />
            {t('write')}
          </button>
          <FileButton dataId="lessons/open" accept=".yaml,.yml,.md" multiple onFiles={openChosen}>
            {t('open')}
          </FileButton>
          <MapSwitch whole={whole} onChange={setWhole} />
        </footer>
      </nav>
      <article key={page}>
        <Problems problems={problems} />
        {PAGES.get(page) ?? <CoursePage course={course} />}
      </article>
      {editing && <LessonEditor onClose={closeLessonEditor} />}
    </div>
  );
}
