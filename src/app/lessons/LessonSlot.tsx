import { withTexts } from '../i18n/withTexts.ts';
import { Guard } from '../kit/Guard.tsx';
import { late } from '../kit/late.tsx';
import { useLessonOpen } from '../stores/lessonStore.ts';

const TaskStrip = late(
  withTexts(['lessons'], async () => (await import('./strip/TaskStrip.tsx')).TaskStrip),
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
