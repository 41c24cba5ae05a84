import { FolderOpen, Info, Plus, Table } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  addChapter,
  changeChapter,
  missingNeeds,
  moveChapter,
  removeChapter,
} from '../../../../course/lessons/class/courseEdits.ts';
import type { ChapterEntry } from '../../../../course/lessons/course/CourseFile.ts';
import type { CourseChapter, Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import type { Text } from '../../../../course/lessons/Lesson.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { keyName } from '../../../base/kit/keyName.ts';
import { KEYS } from '../../../base/kit/keys.ts';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { chooseChapter } from '../../../base/stores/viewStore.ts';
import { BUILT_IN_COURSE } from '../../curriculum/builtInSyllabus.ts';
import { turnToPage } from '../../curriculum/coursePage.ts';
import { currentCourse } from '../../curriculum/courses.ts';
import { ChapterRail, ChapterRow, SectionButton } from '../layout/ChapterRail.tsx';
import { editCourse, revisit, versionsFor } from './editCourse.ts';
import { includeChapter } from './includeChapter.ts';
import { RowMenu } from './RowMenu.tsx';
import type { SortableRow } from './sortable.ts';
import { moveEntries, sortableList, sortableRow } from './sortable.ts';
import { TextsDialog } from './TextsDialog.tsx';

interface Props {
  readonly course: Syllabus;
  /** Includes the unticked ones. */
  readonly chapters: readonly CourseChapter[];
  readonly current: CourseChapter | undefined;
}

function showChapter(id: string): void {
  turnToPage('teach');
  chooseChapter(id);
}

function Row({ course, chapters, current, index }: Props & { index: number }) {
  const { t } = useTranslation('teach');
  const [isRenaming, setRenaming] = useState(false);
  const chapter = chapters[index]!;
  const { id, question, about, part } = chapter;
  const title = plainTitle(chapter.title);
  const number = course.chapters.findIndex((included) => included.id === id) + 1;
  const row: SortableRow = {
    index,
    count: chapters.length,
    move: (to) =>
      editCourse((file) => moveChapter(file, index, to), t('did.move', { title, number: to + 1 })),
    remove: () => editCourse((file) => removeChapter(file, index), t('did.remove', { title })),
  };
  const entries = () => [
    { id: 'teach/rename', label: t('rename'), act: () => setRenaming(true) },
    ...moveEntries(row),
    { id: 'teach/remove', label: t('remove'), apart: true, danger: true, act: row.remove },
  ];
  return (
    <ChapterRow
      chapter={chapter}
      number={number || undefined}
      isCurrent={chapter === current}
      onChoose={() => showChapter(id)}
      {...sortableRow(row)}
    >
      <RowMenu id={id} title={title} entries={entries} />
      {number > 0 && missingNeeds(course.chapters, chapter).length > 0 && (
        <span className="teach-need" title={t('needs.mark')}>
          <Info size={14} aria-label={t('needs.mark')} />
        </span>
      )}
      <label className="teach-tick centring">
        <input
          type="checkbox"
          data-id={`teach/include/${id}`}
          aria-label={t('include', { title })}
          checked={number > 0}
          onChange={({ target }) => includeChapter(chapter, target.checked)}
        />
      </label>
      {isRenaming && (
        <TextsDialog
          title={t('renameChapter')}
          texts={{ title: chapter.title, question, about, part }}
          onSave={(texts) => editCourse((file) => changeChapter(file, id, texts), t('did.rename'))}
          onClose={() => setRenaming(false)}
        />
      )}
    </ChapterRow>
  );
}

function Summary({ course }: Pick<Props, 'course'>) {
  const { t } = useTranslation('teach');
  const [isRenaming, setRenaming] = useState(false);
  const entries = () => [
    { id: 'teach/rename', label: t('renameCourse'), act: () => setRenaming(true) },
    ...(['undo', 'redo'] as const).map((way) => ({
      id: `teach/${way}`,
      label: t(way),
      hint: keyName(KEYS.slides[way][0]),
      disabled: versionsFor(way).length === 0,
      act: () => revisit(way),
    })),
  ];
  return (
    <span className="teach-summary flex-spread">
      {t(course.id.startsWith(OWN) ? 'summary.own' : 'summary.builtIn', {
        count: course.chapters.length,
      })}
      <RowMenu id="course" title={plainTitle(course.title)} entries={entries} />
      {isRenaming && (
        <TextsDialog
          title={t('renameCourse')}
          texts={{ title: course.title }}
          onSave={({ title = course.title }) =>
            editCourse((file) => ({ ...file, title }), t('did.rename'))
          }
          onClose={() => setRenaming(false)}
        />
      )}
    </span>
  );
}

function AddChapter({ chapters }: Pick<Props, 'chapters'>) {
  const { t } = useTranslation('teach');
  const [isNaming, setNaming] = useState(false);
  const absent = BUILT_IN_COURSE.chapters.filter(
    ({ id }) => !chapters.some((one) => one.id === id),
  );
  const add = (entry: ChapterEntry, title: Text): void => {
    turnToPage('teach');
    editCourse((file) => addChapter(file, entry), t('did.add', { title: plainTitle(title) }));
    chooseChapter(currentCourse().chapters.at(-1)!.id);
  };
  const entries = () => [
    { id: 'teach/new-chapter', label: t('newChapter'), act: () => setNaming(true) },
    ...absent.map(({ id, title }, i) => ({
      id: `teach/use/${id}`,
      label: plainTitle(title),
      heading: i === 0 ? t('builtIn') : undefined,
      act: () => add({ use: id }, title),
    })),
  ];
  return (
    <>
      {absent.length > 0 ? (
        <LazyMenu
          name={t('addChapter')}
          dataId="teach/chapter"
          className="btn bare"
          entries={entries}
        >
          <Plus size={16} strokeWidth={1.75} aria-hidden /> {t('chapter')}
        </LazyMenu>
      ) : (
        <Button
          look="bare"
          icon={Plus}
          label={t('addChapter')}
          data-id="teach/chapter"
          onClick={() => setNaming(true)}
        >
          {t('chapter')}
        </Button>
      )}
      {isNaming && (
        <TextsDialog
          title={t('newChapter')}
          texts={{ title: '', question: '', about: '' }}
          onSave={(texts) => add({ id: `chapter-${chapters.length + 1}`, ...texts }, texts.title!)}
          onClose={() => setNaming(false)}
        />
      )}
    </>
  );
}

/** The chapters of a course, which a teacher ticks and reorders. */
export function TeachRail(props: Props) {
  const { t } = useTranslation(['teach', 'class']);
  const { course, chapters } = props;
  const foot = (
    <>
      <AddChapter chapters={chapters} />
      <SectionButton section="class" icon={Table}>
        {t('class:title')}
      </SectionButton>
      <SectionButton section="lectures" icon={FolderOpen}>
        {t('material')}
      </SectionButton>
    </>
  );
  return (
    <ChapterRail
      course={course}
      subtitle={<Summary course={course} />}
      foot={foot}
      className="teach-sortable"
      ref={sortableList}
    >
      {chapters.map(({ id }, index) => (
        <Row key={id} {...props} index={index} />
      ))}
    </ChapterRail>
  );
}
