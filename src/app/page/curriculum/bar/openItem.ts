import type { Destination } from '../../../../lessons/course/itinerary.ts';
import type { CourseChapter, CourseItem, Syllabus } from '../../../../lessons/course/Syllabus.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { siblingUrl } from '../../../base/link/experimentUrl.ts';
import { navigate } from '../../../base/screen/navigate.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useLessonOpen } from '../../../base/stores/lessonStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { chooseCourse } from '../courses.ts';
import { itemName } from './itemKey.ts';
import { canOpenInPlace, loadPage } from './loadPage.ts';
import { leftStep, movePlace } from './place.ts';

const MODES = { lecture: { read: '1' }, experiment: { predict: '1' }, lesson: {} } as const;

/** Returns the relative URL that opens an item as a course does. `step` is a step of a lecture. */
export function itemUrl(item: CourseItem, step = leftStep(item.key)): string {
  return siblingUrl({ [item.kind]: itemName(item), ...MODES[item.kind], ...(step && { step }) });
}

/** Opens an item where the learner left it, and makes it the one that Continue resumes. */
export async function openItem(
  course: Syllabus,
  chapter: CourseChapter,
  item: CourseItem,
): Promise<void> {
  const { isBlock, loadCourseLessons } = handedIn();
  // Reading a page with an embed must not change the reader's place in their own course.
  if (!isBlock) {
    chooseCourse(course.id);
    movePlace({ course, chapter, item });
  }
  if (item.kind === 'lesson' && canOpenInPlace())
    return (await fetchClicked(loadCourseLessons))?.openNamedLesson(itemName(item));
  if (useLessonOpen.getState() && useView.getState().inPlace === 'lessons' && !isBlock)
    await (await fetchClicked(loadCourseLessons))?.leaveFinishedLesson();
  await loadPage(itemUrl(item));
}

function pageOf(to: Destination): Readonly<Record<string, string>> {
  return to.kind === 'test' ? { section: 'test' } : { chapter: to.chapter.id };
}

/** Returns the relative URL of a destination. */
export function destinationUrl(to: Destination): string {
  return to.kind === 'item' ? itemUrl(to.item) : siblingUrl({ panel: 'lessons', ...pageOf(to) });
}

/** Opens an item, a chapter's page or Test yourself. */
export async function openDestination(course: Syllabus, to: Destination): Promise<void> {
  if (to.kind === 'item') return openItem(course, to.chapter, to.item);
  chooseCourse(course.id);
  // An unlisted course is current only while the section names it.
  const section = useView.getState().section === course.id ? course.id : '';
  if (canOpenInPlace()) navigate({ panel: 'lessons', section, ...pageOf(to) });
  else await loadPage(destinationUrl(to));
}
