import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useLectureMode, useReading } from '../../../base/stores/lectureMode.ts';
import { useLessonOpen } from '../../../base/stores/lessonStore.ts';

/** The lesson screen, which loads with the first lesson. */
export const LateLessonRoom = late(
  async () => (await import('./LessonRoom.tsx')).LessonRoom,
  Loading,
);

/** Returns whether the page shows a lesson, or a passage that its reader tries. */
export function useLessonRoom(): boolean {
  const isTried = [useLectureMode() === 'live', useReading() === 'article'].every(Boolean);
  return useLessonOpen() || isTried;
}
