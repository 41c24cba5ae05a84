import type { Destination } from '../../../../course/lessons/course/itinerary.ts';
import type {
  CourseChapter,
  CourseItem,
  Syllabus,
} from '../../../../course/lessons/course/Syllabus.ts';
import { siblingUrl } from '../../../base/link/experimentUrl.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { chooseCourse } from '../courses.ts';
import { itemName } from './itemKey.ts';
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
  const { isBlock, moveTo } = handedIn();
  // Reading a page with an embed must not change the reader's place in their own course.
  if (!isBlock) {
    chooseCourse(course.id);
    movePlace({ course, chapter, item });
  }
  await moveTo(itemUrl(item));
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
  await handedIn().moveTo(
    siblingUrl({ panel: 'lessons', ...(section && { section }), ...pageOf(to) }),
  );
}
