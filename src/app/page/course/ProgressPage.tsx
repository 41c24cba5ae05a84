import { Download } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isItemDone, mainItems } from '../../../course/lessons/course/itinerary.ts';
import type { CourseChapter, Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { PHASES } from '../../../course/lessons/course/Syllabus.ts';
import type { Progress } from '../../../course/lessons/Progress.ts';
import { haveDifferentNames } from '../../../course/lessons/Progress.ts';
import {
  addImportedProgress,
  mayBeOtherLearner,
  switchLearner,
} from '../curriculum/importProgress.ts';
import { exportProgress } from '../curriculum/progressFile.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { openChosen } from './openFiles.ts';
import { setProgress, showImported, useImported, useProgress } from '../curriculum/progress.ts';
import { NO_PROGRESS } from '../curriculum/storedProgress.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Table } from '../../base/kit/Table.tsx';
import { setWorkListOpen } from '../../base/stores/visitStore.ts';
import { ExamResults } from './ExamResults.tsx';
import { FileButton } from '../curriculum/FileButton.tsx';

function tasksOf(chapter: CourseChapter): readonly string[] {
  return [...new Set(PHASES.flatMap((phase) => chapter[phase]).flatMap(({ tasks = [] }) => tasks))];
}

function ChapterTable({ course, progress }: { course: Syllabus; progress: Progress }) {
  const { t } = useTranslation('coursePage');
  const known = new Set(course.chapters.flatMap(tasksOf));
  const others = progress.done.filter((key) => !known.has(key)).length;
  const columns = [
    t('column.chapter'),
    t('column.items'),
    t('column.tasks'),
    t('lessons:column.helped'),
  ];
  return (
    <>
      <Table className="course-progress" columns={columns}>
        {course.chapters.map((chapter, index) => {
          const [items, tasks] = [mainItems(chapter), tasksOf(chapter)];
          const done = items.filter((item) => isItemDone(item, progress)).length;
          return (
            <tr key={chapter.id} data-id={`progress/chapter/${chapter.id}`}>
              <th scope="row">
                {index + 1}. <LessonText text={chapter.title} />
              </th>
              <td>
                <progress value={done} max={items.length || 1} aria-hidden />{' '}
                {t('lessons:progress', { done, all: items.length })}
              </td>
              <td>{tasks.filter((key) => progress.done.includes(key)).length}</td>
              <td>{tasks.filter((key) => progress.helped.includes(key)).length}</td>
            </tr>
          );
        })}
      </Table>
      {others > 0 && <p className="fine-print">{t('lessons:progress.others', { n: others })}</p>}
    </>
  );
}

function closeImported(): void {
  showImported(undefined);
}

/** Adds a file to the visitor's progress. Students share lab computers, so it may be someone else's. */
function ImportChoice({ own, imported }: { own: Progress; imported: Progress }) {
  const { t } = useTranslation('lessons');
  const isOther = haveDifferentNames(own, imported);
  const mayBeOther = mayBeOtherLearner(own, imported);
  const names = { name: imported.name, own: own.name };
  const choose = (take: typeof addImportedProgress) => (): void => {
    take(imported, 'file');
    closeImported();
  };
  return (
    <>
      {mayBeOther ? (
        <p className="course-lead" role="alert">
          {t(isOther ? 'progress.other' : 'progress.maybeOther', names)}
        </p>
      ) : (
        <p className="course-lead">{t('progress.apart')}</p>
      )}
      <div className="course-controls flex-wrap">
        {mayBeOther && (
          <Button
            look={isOther ? 'primary' : 'outlined'}
            data-id="progress/switch"
            onClick={choose(switchLearner)}
          >
            {t(isOther ? 'progress.switch' : 'progress.switchToFile', names)}
          </Button>
        )}
        <Button
          look={mayBeOther ? 'outlined' : 'primary'}
          data-id="progress/add"
          onClick={choose(addImportedProgress)}
        >
          {t(mayBeOther ? 'progress.bothMine' : 'progress.add')}
        </Button>
        <Button onClick={closeImported}>{t('close')}</Button>
      </div>
    </>
  );
}

/** The name and the buttons of Hand in. Someone who types over a name may be the next student. */
function OwnControls({ own }: { own: Progress }) {
  const { t } = useTranslation('lessons');
  const [found, setFound] = useState(own);
  if (found.id !== own.id) setFound({ ...own, name: found.id ? own.name : '' });
  const isRenamed = haveDifferentNames(found, own) && !own.name.includes(found.name.trim());
  const leaveTo = (next?: Progress): void => {
    if (isRenamed) setProgress({ name: found.name });
    switchLearner(next);
  };
  return (
    <>
      <div className="course-controls fields flex-wrap">
        <label>
          {t('progress.name')}{' '}
          <input
            maxLength={80}
            value={own.name}
            onChange={(e) => setProgress({ name: e.target.value })}
          />
        </label>
        <Button look="primary" icon={Download} data-id="progress/export" onClick={exportProgress}>
          {t('handIn.save')}
        </Button>
        <FileButton dataId="progress/import" accept=".json" multiple onFiles={openChosen}>
          {t('progress.import')}
        </FileButton>
        <Button look="bare" data-id="progress/clear" onClick={() => leaveTo()}>
          {t('progress.clear')}
        </Button>
      </div>
      {isRenamed && (
        <p className="course-controls warning-note flex-wrap">
          {t('progress.renamed', { own: found.name })}
          <Button onClick={() => leaveTo({ ...NO_PROGRESS, name: own.name })}>
            {t('progress.startOwn')}
          </Button>
        </p>
      )}
      <p className="course-controls fine-print">
        {t('progress.noFiles')}{' '}
        <Button look="link" data-id="progress/backup" onClick={() => setWorkListOpen(true)}>
          {t('progress.backup')}
        </Button>
      </p>
    </>
  );
}

/** Hand in: the visitor's progress by chapter, or that of an imported file. */
export function ProgressPage({ course }: { course: Syllabus }) {
  const { t } = useTranslation('lessons');
  const own = useProgress();
  const imported = useImported();
  return (
    <article className="course-section">
      <h2>
        {imported
          ? t('progress.of', { name: imported.name || t('progress.unnamed') })
          : t('coursePage:handIn')}
      </h2>
      {!imported && <p className="course-lead">{t('coursePage:handIn.about')}</p>}
      {imported ? <ImportChoice own={own} imported={imported} /> : <OwnControls own={own} />}
      <ChapterTable course={course} progress={imported ?? own} />
      <ExamResults exams={(imported ?? own).exams} />
      {!imported && <p className="fine-print">{t('progress.about')}</p>}
    </article>
  );
}
