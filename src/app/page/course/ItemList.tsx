import { ChevronDown, ChevronUp } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type {
  CourseChapter,
  CourseItem,
  Phase,
  Syllabus,
} from '../../../course/lessons/course/Syllabus.ts';
import { Button } from '../../base/kit/Button.tsx';
import { ItemRow } from './ItemRow.tsx';

interface Props {
  readonly course: Syllabus;
  readonly chapter: CourseChapter;
  readonly phase: Phase;
  readonly next: CourseItem | undefined;
  /** The number of rows, including the button that shows the rest. */
  readonly room: number;
}

/** The items of a phase. A long list is folded to the items around the next one. */
export function ItemList({ course, chapter, phase, next, room }: Props) {
  const { t } = useTranslation('coursePage');
  const [isOpen, setOpen] = useState(false);
  const items = chapter[phase];
  const nextIndex = items.findIndex((item) => item === next);
  const isLong = items.length > room;
  const count = isLong && !isOpen ? room - 1 : items.length;
  const first = Math.max(0, Math.min(nextIndex - 1, items.length - count));
  return (
    <ul className="course-items">
      {items.slice(first, first + count).map((item, index) => (
        <li key={first + index}>
          <ItemRow
            course={course}
            chapter={chapter}
            item={item}
            isNext={first + index === nextIndex}
          />
        </li>
      ))}
      {isLong && (
        <li>
          <Button
            look="plain"
            className="course-item"
            icon={isOpen ? ChevronUp : ChevronDown}
            data-id={`course/more/${phase}`}
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {isOpen ? t('fewer') : t('more', { number: items.length - count })}
          </Button>
        </li>
      )}
    </ul>
  );
}
