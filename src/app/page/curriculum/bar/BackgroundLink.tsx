import { BookOpen } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { CourseItem } from '../../../../course/lessons/course/Syllabus.ts';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { BUILT_IN_ITEMS } from '../builtInSyllabus.ts';
import { CourseLink } from './CourseLink.tsx';
import type { Position } from './findPosition.ts';
import { findPosition, phaseOf } from './findPosition.ts';
import { itemKeyOf } from './itemKey.ts';
import { itemUrl } from './openItem.ts';
import { usePosition } from './usePosition.ts';
import './courseBar.css';

/** A course's own item can also name one of that course's lectures. */
function findLecture({ course, item }: Position, id: string): CourseItem | undefined {
  const ownKey = itemKeyOf('lecture', `${course.id.slice(OWN.length)}/${id}`);
  const own = item.file === undefined ? undefined : findPosition([course], ownKey);
  return own?.item ?? BUILT_IN_ITEMS.get(itemKeyOf('lecture', id));
}

interface Props {
  readonly itemKey: string;
  /** Until then, an item under Fix has no link, because that would give its fault away. */
  readonly isSolved?: boolean;
  /** Leaves the lecture's title to the tooltip. */
  readonly isShort?: boolean;
}

/** Leads to the step of a lecture that explains an item. The place in the course stays. */
export function BackgroundLink({ itemKey, isSolved = true, isShort = false }: Props) {
  const { t } = useTranslation('courseBar');
  const position = usePosition(itemKey);
  if (!position?.item.background || handedIn().isBlock) return null;
  if (!isSolved && phaseOf(position.chapter, position.item) === 'fix') return null;
  const [id = '', step] = position.item.background.split('/');
  const lecture = findLecture(position, id);
  if (!lecture) return null;
  const title = plainTitle(lecture.title);
  const link = (
    <CourseLink
      className="background-title"
      data-id="course/background"
      title={isShort ? title : undefined}
      href={itemUrl(lecture, step)}
      onOpen={() => handedIn().moveTo(itemUrl(lecture, step), 'lookup')}
    >
      {isShort ? t('background') : title}
    </CourseLink>
  );
  if (isShort) return link;
  return (
    <p className="background-link">
      <BookOpen size={15} strokeWidth={1.75} aria-hidden />
      <span>
        {t('background')}: {link}
      </span>
    </p>
  );
}
