import { useTranslation } from 'react-i18next';
import { isItemDone } from '../../../course/lessons/course/itinerary.ts';
import type {
  CourseChapter,
  CourseItem,
  Syllabus,
} from '../../../course/lessons/course/Syllabus.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { ItemLink } from '../curriculum/bar/ItemLink.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import { useProgress } from '../curriculum/progress.ts';

interface Props {
  readonly course: Syllabus;
  readonly chapter: CourseChapter;
  readonly item: CourseItem;
  readonly isNext?: boolean;
}

function Bullet({ isNext }: { isNext: boolean }) {
  return (
    <svg className="course-bullet" width={16} height={16} aria-hidden>
      <circle cx={8} cy={8} r={isNext ? 7.5 : 2.5} />
      {isNext && <path d="M6 4.8v6.4L11.4 8z" />}
    </svg>
  );
}

/** A link to an item, marked if it is done or comes next. */
export function ItemRow({ course, chapter, item, isNext = false }: Props) {
  const { t } = useTranslation('coursePage');
  const isDone = useProgress((progress) => isItemDone(item, progress));
  const { tasks = [] } = item;
  const done = useProgress((progress) => tasks.filter((key) => progress.done.includes(key)).length);
  if (item.isUnavailable)
    return (
      <span className="course-item">
        <Bullet isNext={false} />
        <span className="dim">
          <LessonText text={item.title} /> ({t('unavailable')})
        </span>
      </span>
    );
  return (
    <>
      {' '}
      <ItemLink
        course={course}
        chapter={chapter}
        item={item}
        className="course-item"
        data-id={`${item.kind}/${item.id}`}
        aria-current={isNext ? 'step' : undefined}
      >
        {isDone ? <Mark name="ready" /> : <Bullet isNext={isNext} />}
        <LessonText text={item.title} />
        {!isDone && done > 0 && (
          <small className="dim">
            {done}/{tasks.length}
          </small>
        )}
        {isDone && <span className="sr">, {t('lessons:isDone')}</span>}
      </ItemLink>
      {item.about && (
        <p className="course-item-about fine-print">
          <LessonText text={item.about} />
        </p>
      )}
    </>
  );
}
