import { GripVertical, Plus } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ItemList } from '../../../../course/lessons/class/courseEdits.ts';
import { moveItem, removeItem } from '../../../../course/lessons/class/courseEdits.ts';
import type { Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { PHASES } from '../../../../course/lessons/course/Syllabus.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { reportMissingPart } from '../../../base/kit/fetchLate.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { ItemLink } from '../../curriculum/bar/ItemLink.tsx';
import { itemSource } from '../../curriculum/itemSource.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { AddDialog } from './AddDialog.tsx';
import { editCourse } from './editCourse.ts';
import { writeItem } from './ownItems.ts';
import { RowMenu } from './RowMenu.tsx';
import type { SortableRow } from './sortable.ts';
import { moveEntries, sortableList, sortableRow } from './sortable.ts';

interface Props {
  readonly course: Syllabus;
  readonly list: ItemList;
}

function Row({ course, list, index }: Props & { index: number }) {
  const { t } = useTranslation(['teach', 'coursePage']);
  const { chapter, phase } = list;
  const item = chapter[phase][index]!;
  const title = plainTitle(item.title);
  const row: SortableRow = {
    index,
    count: chapter[phase].length,
    move: (to) =>
      editCourse(
        (file) => moveItem(file, list, index, to),
        t('did.move', { title, number: to + 1 }),
      ),
    remove: () => editCourse((file) => removeItem(file, list, index), t('did.remove', { title })),
  };
  const entries = () => [
    {
      id: 'teach/edit',
      label: t(item.file ? 'edit' : 'editCopy'),
      disabled: item.isUnavailable === true,
      act: () =>
        void itemSource(course, item).then(
          (source) => writeItem(list, source, item.file),
          reportMissingPart,
        ),
    },
    ...moveEntries(row),
    ...PHASES.filter((other) => other !== phase).map((to, i) => ({
      id: `teach/move/${to}`,
      label: t(`coursePage:phase.${to}`),
      apart: i === 0,
      heading: i === 0 ? t('moveTo') : undefined,
      act: () =>
        editCourse(
          (file) => moveItem(file, list, index, to),
          t('did.moveTo', { title, phase: t(`coursePage:phase.${to}`) }),
        ),
    })),
    { id: 'teach/remove', label: t('remove'), apart: true, danger: true, act: row.remove },
  ];
  return (
    <li {...sortableRow(row)}>
      <div className="teach-item course-item">
        <Button
          look="plain"
          className="teach-grip centring"
          icon={GripVertical}
          label={t('reorder', { title })}
        />
        {item.isUnavailable ? (
          <span className="dim">
            {title} ({t('coursePage:unavailable')})
          </span>
        ) : (
          <ItemLink
            course={course}
            chapter={chapter}
            item={item}
            data-id={`${item.kind}/${item.id}`}
          >
            <LessonText text={item.title} />
          </ItemLink>
        )}
        <RowMenu id={`${item.kind}/${item.id}`} title={title} entries={entries} />
      </div>
    </li>
  );
}

/** The items of one phase, which a teacher reorders, removes and adds to. */
export function EditableItems({ course, list }: Props) {
  const { t } = useTranslation(['teach', 'coursePage']);
  const [isAdding, setAdding] = useState(false);
  const { chapter, phase } = list;
  const keys = chapter[phase].map(({ key }) => key);
  return (
    <>
      <ol className="teach-sortable" ref={sortableList}>
        {keys.map((key, index) => (
          // A handwritten course may list an item twice.
          <Row
            key={keys.indexOf(key) < index ? index : key}
            course={course}
            list={list}
            index={index}
          />
        ))}
      </ol>
      <Button
        look="plain"
        className="teach-add course-item"
        icon={Plus}
        label={t('addTo', { phase: t(`coursePage:phase.${phase}`) })}
        data-id={`teach/add/${phase}`}
        onClick={() => setAdding(true)}
      >
        {t('add')}
      </Button>
      {isAdding && <AddDialog list={list} onClose={() => setAdding(false)} />}
    </>
  );
}
