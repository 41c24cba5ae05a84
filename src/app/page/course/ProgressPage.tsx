import { Download } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Progress } from '../../../lessons/Progress.ts';
import { entriesOf, taskKeys, useCatalogue } from '../curriculum/catalogue.ts';
import { exportProgress } from '../curriculum/exportProgress.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { openChosen } from './openFiles.ts';
import {
  addProgress,
  clearProgress,
  setProgress,
  showImported,
  useImported,
  useProgress,
} from '../curriculum/progress.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Table } from '../../base/kit/Table.tsx';
import { ExamResults } from './ExamResults.tsx';
import { FileButton } from '../curriculum/FileButton.tsx';

const COLUMNS = ['course', 'lessons', 'tasks', 'helped'] as const;

function CourseTable({ progress: { done, helped } }: { progress: Progress }) {
  const { t } = useTranslation('lessons');
  const courses = useCatalogue((c) => c.courses);
  const known = new Set(courses.flatMap(entriesOf).flatMap(taskKeys));
  const others = done.filter((key) => !known.has(key)).length;
  return (
    <>
      <Table columns={COLUMNS.map((id) => t(`column.${id}`))}>
        {courses.map((course) => {
          const lessons = entriesOf(course).map(taskKeys);
          const tasks = lessons.flat();
          const count = tasks.filter((key) => done.includes(key)).length;
          return (
            <tr key={course.id}>
              <th scope="row">
                <LessonText text={course.title} />
              </th>
              <td>
                {t('progress', {
                  done: lessons.filter((keys) => keys.every((key) => done.includes(key))).length,
                  all: lessons.length,
                })}
              </td>
              <td>
                <progress value={count} max={tasks.length} aria-hidden />{' '}
                {t('progress', { done: count, all: tasks.length })}
              </td>
              <td>{tasks.filter((key) => helped.includes(key)).length}</td>
            </tr>
          );
        })}
      </Table>
      {others > 0 && <p className="dim">{t('progress.others', { n: others })}</p>}
    </>
  );
}

function closeImported(): void {
  showImported(undefined);
}

/** The visitor's progress by course, or that of an imported file. */
export function ProgressPage() {
  const { t } = useTranslation('lessons');
  const own = useProgress();
  const imported = useImported();
  return (
    <>
      {imported ? (
        <header className="flex-wrap">
          <h3>{t('progress.of', { name: imported.name || t('progress.unnamed') })}</h3>
          <p className="dim">{t('progress.apart')}</p>
          <Button
            look="primary"
            data-id="progress/add"
            onClick={() => {
              addProgress(imported);
              closeImported();
            }}
          >
            {t('progress.add')}
          </Button>
          <Button onClick={closeImported}>{t('close')}</Button>
        </header>
      ) : (
        <header className="fields flex-wrap">
          <h3>{t('page.progress')}</h3>
          <p className="dim">{t('progress.about')}</p>
          <label>
            {t('progress.name')}{' '}
            <input
              maxLength={80}
              value={own.name}
              onChange={(e) => setProgress({ name: e.target.value })}
            />
          </label>
          <Button icon={Download} data-id="progress/export" onClick={exportProgress}>
            {t('progress.export')}
          </Button>
          <FileButton dataId="progress/import" accept=".json" multiple onFiles={openChosen}>
            {t('progress.import')}
          </FileButton>
          <Button look="bare" data-id="progress/clear" onClick={clearProgress}>
            {t('progress.clear')}
          </Button>
        </header>
      )}
      <CourseTable progress={imported ?? own} />
      <ExamResults exams={(imported ?? own).exams} />
    </>
  );
}
