import { withTexts } from '../../base/i18n/withTexts.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { Blank, late } from '../../base/kit/late.tsx';
import { setResultPlace, useLessonOpen } from '../../base/stores/lessonStore.ts';

/** The strip with the current task. */
export const TaskStrip = late(
  withTexts(
    ['lessons', 'courseBar'],
    async () => (await import('./strip/TaskStrip.tsx')).TaskStrip,
  ),
  Blank,
);

/** The open lesson's part of the top bar. */
export const LessonBar = late(
  withTexts(['courseBar'], async () => (await import('./strip/LessonBar.tsx')).LessonBar),
);

/** The task strip while a lesson is open, otherwise nothing. */
export function LessonSlot() {
  return (
    useLessonOpen() && (
      <div className="lesson-slot">
        <Guard what="strip">
          <TaskStrip />
        </Guard>
      </div>
    )
  );
}

/** The place for a finished task's Before and After, which cover the element around it. */
export function ResultPlace() {
  return useLessonOpen() && <div className="movable result-place" ref={setResultPlace} />;
}
