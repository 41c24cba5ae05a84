import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { isItemDone, mainItems } from '../../../../course/lessons/course/itinerary.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { useProgress } from '../progress.ts';
import { CourseLink } from './CourseLink.tsx';
import type { Position } from './findPosition.ts';
import { ItemLink } from './ItemLink.tsx';
import { destinationUrl, openDestination } from './openItem.ts';
import { useNext } from './useNext.ts';
import { usePosition } from './usePosition.ts';
import { useReturnTo } from '../../../base/link/returnTo.ts';
import { useExpectedMove } from './useExpectedMove.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { classifyUrl } from '../../../base/link/destinations.ts';
import './courseBar.css';

/** A longer chapter has only the count, as in a narrow window. */
const DOTS_MAX = 10;

function ChapterItems({ course, chapter, item: current }: Position) {
  const { t } = useTranslation('courseBar');
  const progress = useProgress();
  const items = mainItems(chapter);
  const number = items.indexOf(current) + 1;
  if (number === 0) return <span className="course-bar-count">{t('optional')}</span>;
  return (
    <>
      {items.length <= DOTS_MAX && (
        <ol className="course-bar-dots">
          {items.map((item) => {
            const isDone = isItemDone(item, progress);
            const title = plainTitle(item.title);
            return (
              <li key={item.key}>
                <ItemLink
                  course={course}
                  chapter={chapter}
                  item={item}
                  title={title}
                  aria-label={isDone ? t('done', { title }) : title}
                  aria-current={item === current && 'step'}
                >
                  {isDone && <Mark name="ready" size={14} />}
                </ItemLink>
              </li>
            );
          })}
        </ol>
      )}
      <span className="course-bar-count">{`${number}/${items.length}`}</span>
    </>
  );
}

interface Props {
  readonly itemKey: string;
  /** Takes its place for an item that is in no course. */
  readonly fallback?: ReactNode;
}

/** The part of the top bar that shows an item's chapter, the chapter's items, and Skip or the way back. */
export function CourseBar({ itemKey, fallback }: Props) {
  const { t } = useTranslation('courseBar');
  const position = usePosition(itemKey);
  const next = useNext(itemKey);
  const progress = useProgress();
  const returnTo = useReturnTo();
  useExpectedMove(returnTo ? undefined : next?.url);
  if (!position || !next) return fallback;
  const { course, chapter, item } = position;
  const page = { kind: 'chapter', chapter } as const;
  const title = plainTitle(chapter.title);
  const number = course.chapters.indexOf(chapter) + 1;
  const name = course.chapters.length > 1 ? t('chapter', { number, title }) : title;
  return (
    <nav className="course-bar" aria-label={t('name')} data-id="course/bar">
      <CourseLink
        className="btn bare course-bar-chapter"
        data-id="button/lessons-page"
        title={`${t('back')}: ${name}`}
        href={destinationUrl(page)}
        onOpen={() => openDestination(course, page)}
      >
        <ArrowLeft size={16} strokeWidth={1.75} aria-hidden />
        <b className="cut">{name}</b>
      </CourseLink>
      <ChapterItems {...position} />
      {returnTo && item.kind === 'lecture' ? (
        <CourseLink
          className="btn course-bar-skip"
          data-id="course/return"
          href={returnTo}
          onOpen={() => handedIn().moveTo(returnTo, 'return')}
        >
          {t(
            classifyUrl(new URL(returnTo)).kind === 'experiment'
              ? 'return.experiment'
              : 'return.lesson',
          )}
        </CourseLink>
      ) : (
        <CourseLink
          className="btn bare course-bar-skip"
          data-id="course/skip"
          title={`${next.lead}: ${next.title}`}
          href={next.url}
          onOpen={next.open}
        >
          {/* A finished lesson that is opened again begins at its first task, far from its own Next. */}
          {t(isItemDone(item, progress) ? 'next' : 'skip')}
        </CourseLink>
      )}
    </nav>
  );
}
