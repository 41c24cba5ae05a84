import { continueOf, startOf } from '../../../../course/lessons/course/itinerary.ts';
import { showIndex } from '../coursePage.ts';
import { currentCourse, loadCourses } from '../courses.ts';
import { useProgress } from '../progress.ts';
import { openDestination } from './openItem.ts';

/** Opens the first item of the current course, or the one at which the learner goes on. */
export async function openStart(): Promise<void> {
  await loadCourses();
  const course = currentCourse();
  const progress = useProgress.getState();
  const [first] = course.chapters;
  const to = continueOf(course, progress) ?? (first && startOf(first, progress));
  if (to) await openDestination(course, to);
  else showIndex('');
}
