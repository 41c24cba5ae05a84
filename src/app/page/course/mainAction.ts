import type { Destination } from '../../../course/lessons/course/itinerary.ts';
import {
  continueOf,
  isChapterDone,
  isItemDone,
  mainItems,
  startOf,
} from '../../../course/lessons/course/itinerary.ts';
import type { CourseChapter, Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import type { Progress } from '../../../course/lessons/Progress.ts';

/** What the filled button says and opens. Test yourself has no item. */
export interface MainAction {
  readonly label: 'start' | 'continue' | 'test';
  readonly to?: Extract<Destination, { kind: 'item' }>;
}

/** Returns the chapter that a learner has reached. The page shows it unless another is chosen. */
export function reachedChapter(course: Syllabus, progress: Progress): CourseChapter | undefined {
  const next = continueOf(course, progress);
  return next?.kind === 'test' ? course.chapters.at(-1) : (next?.chapter ?? course.chapters[0]);
}

function isBegun(chapter: CourseChapter, progress: Progress): boolean {
  return (
    progress.place?.chapter === chapter.id ||
    mainItems(chapter).some(
      (item) =>
        isItemDone(item, progress) || item.tasks?.some((task) => progress.done.includes(task)),
    )
  );
}

/** Returns the action of a chapter's page. A finished chapter leads on to what is left of the course. */
export function mainAction(
  course: Syllabus,
  chapter: CourseChapter,
  progress: Progress,
): MainAction | undefined {
  const next = continueOf(course, progress);
  const isDone = isChapterDone(chapter, progress);
  if (next?.kind === 'item' && (isDone || next.chapter === chapter))
    return { label: isDone || isBegun(chapter, progress) ? 'continue' : 'start', to: next };
  if (next?.kind === 'test' && isDone) return { label: 'test' };
  const to = startOf(chapter, progress);
  return to && { label: 'start', to };
}
