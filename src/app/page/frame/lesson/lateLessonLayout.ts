import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useOpenItem } from '../../../base/item/itemStore.ts';

/** The lesson screen, which loads with the first lesson. */
export const LateLessonLayout = late(
  async () => (await import('./LessonLayout.tsx')).LessonLayout,
  Loading,
);

/** Returns whether the page shows a lesson, or a passage that its reader tries. */
export function useLessonRoom(): boolean {
  return useOpenItem(({ item, isLive }) => item === 'lesson' || (item === 'article' && isLive));
}
