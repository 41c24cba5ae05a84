import { useTranslation } from 'react-i18next';
import type { Destination } from '../../../../course/lessons/course/itinerary.ts';
import { nextAfter } from '../../../../course/lessons/course/itinerary.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import type { Position } from './findPosition.ts';
import { phaseOf } from './findPosition.ts';
import { destinationUrl, openDestination } from './openItem.ts';
import { usePosition } from './usePosition.ts';

/** What follows an item. */
export interface Next {
  /** What kind of place it is, such as "Next · Practice". */
  readonly lead: string;
  readonly title: string;
  readonly url: string;
  readonly open: () => Promise<void>;
}

function destinationAfter({ course, chapter, item }: Position): Destination {
  const to = nextAfter(course, chapter, item);
  // The exam covers far more than a single lesson or chapter.
  if (to.kind === 'test' && course.chapters.length === 1) return { kind: 'chapter', chapter };
  // An embedded lesson can be followed only by another lesson.
  const isPassed = handedIn().isBlock && to.kind === 'item' && to.item.kind !== 'lesson';
  return isPassed ? destinationAfter({ course, ...to }) : to;
}

/** Returns what follows an item, or undefined if it is in no course. */
export function useNext(itemKey: string): Next | undefined {
  const { t } = useTranslation('courseBar');
  const position = usePosition(itemKey);
  if (!position) return undefined;
  const { course, chapter } = position;
  const to = destinationAfter(position);
  const link = { url: destinationUrl(to), open: () => openDestination(course, to) };
  if (to.kind === 'test') return { ...link, lead: t('next'), title: t('test') };
  if (to.kind === 'item')
    return {
      ...link,
      lead: t(`next.${phaseOf(to.chapter, to.item)!}`),
      title: plainTitle(to.item.title),
    };
  const number = course.chapters.indexOf(to.chapter) + 1;
  const lead = to.chapter === chapter ? t('back') : t('next.chapter', { number });
  return { ...link, lead, title: plainTitle(to.chapter.title) };
}
