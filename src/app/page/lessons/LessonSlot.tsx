import { Guard } from '../../base/kit/Guard.tsx';
import { Blank, late } from '../../base/kit/late.tsx';
import { useIsOpen } from '../../base/item/itemStore.ts';

/** The current task. */
export const TaskPane = late(async () => (await import('./task/TaskPane.tsx')).TaskPane, Blank);

/** The open lesson's part of the top bar. */
export const LessonBar = late(async () => (await import('./task/LessonBar.tsx')).LessonBar);

/** The task while a lesson is open, otherwise nothing. */
export function LessonSlot() {
  return (
    useIsOpen('lesson') && (
      <div className="lesson-slot">
        <Guard what="strip">
          <TaskPane />
        </Guard>
      </div>
    )
  );
}
