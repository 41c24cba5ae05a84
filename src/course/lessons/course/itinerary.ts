import type { Progress } from '../Progress.ts';
import type { CourseChapter, CourseItem, Syllabus } from './Syllabus.ts';
import { MAIN_PHASES } from './Syllabus.ts';

interface ItemDestination {
  readonly kind: 'item';
  readonly chapter: CourseChapter;
  readonly item: CourseItem;
  /** The step at which a lecture was left. */
  readonly step?: string | undefined;
}

/** Where Start, Continue or Next leads: to an item, a chapter's page, or Test yourself. */
export type Destination =
  | ItemDestination
  | { readonly kind: 'chapter'; readonly chapter: CourseChapter }
  | { readonly kind: 'test' };

type Finished = Pick<Progress, 'done' | 'seen' | 'edition'>;

/** Returns the items that a chapter needs, in order and each once, without the unavailable ones. */
export function mainItems(chapter: CourseChapter): readonly CourseItem[] {
  const items = MAIN_PHASES.flatMap((phase) => chapter[phase]);
  return items.filter(
    (item, index) =>
      !item.isUnavailable && items.findIndex(({ key }) => key === item.key) === index,
  );
}

/** Returns the main items that Present covers. Building an app takes too long for a class. */
export function classItems(chapter: CourseChapter): readonly CourseItem[] {
  return mainItems({ ...chapter, build: [] });
}

/** Returns whether an item is done. A lesson is done once all of its tasks are. */
export function isItemDone({ key, tasks }: CourseItem, { done, seen }: Finished): boolean {
  return tasks ? tasks.every((task) => done.includes(task)) : seen.includes(key);
}

/** Returns whether a chapter has main items, and all of them are done. Items added since the learner began do not reopen it. */
export function isChapterDone(chapter: CourseChapter, progress: Finished): boolean {
  const earlier = progress.edition === undefined && chapter.firstEdition;
  if (earlier && isChapterDone(earlier, progress)) return true;
  const items = mainItems(chapter);
  return items.length > 0 && items.every((item) => isItemDone(item, progress));
}

function stopsIn(chapter: CourseChapter): readonly ItemDestination[] {
  return mainItems(chapter).map((item) => ({ kind: 'item', chapter, item }));
}

/** Returns a chapter's first unfinished main item, or its first one if all are done. */
export function startOf(chapter: CourseChapter, progress: Finished): ItemDestination | undefined {
  const stops = stopsIn(chapter);
  return stops.find(({ item }) => !isItemDone(item, progress)) ?? stops[0];
}

/** Finds the item that was last opened, even if a new version of the course has moved it. */
function lastOpened(course: Syllabus, place: Progress['place']): ItemDestination | undefined {
  if (place?.course !== course.id) return undefined;
  const found = course.chapters.flatMap((chapter) =>
    [...mainItems(chapter), ...chapter.optional]
      .filter((item) => item.key === place.item && !item.isUnavailable)
      .map((item): ItemDestination => ({ kind: 'item', chapter, item, step: place.step })),
  );
  return found.find(({ chapter }) => chapter.id === place.chapter) ?? found[0];
}

/** Returns where a learner goes on, or undefined if they have not begun the course. */
export function continueOf(
  course: Syllabus,
  progress: Finished & Pick<Progress, 'place'>,
): Destination | undefined {
  const stops = course.chapters.flatMap(stopsIn);
  const isOpen = ({ chapter, item }: ItemDestination): boolean =>
    !isItemDone(item, progress) && !isChapterDone(chapter, progress);
  const last = lastOpened(course, progress.place);
  if (last) {
    if (!isItemDone(last.item, progress)) return last;
    const fromChapter = course.chapters.slice(course.chapters.indexOf(last.chapter));
    // An optional item has no index, so its whole chapter lies ahead.
    const passed = mainItems(last.chapter).indexOf(last.item) + 1;
    const ahead = fromChapter.flatMap(stopsIn).slice(passed);
    // The chapter at hand goes on to its end, even if the items of its first edition are done.
    const next = ahead.find(
      ({ chapter, item }) => chapter === last.chapter && !isItemDone(item, progress),
    );
    return next ?? [...ahead, ...stops].find(isOpen) ?? { kind: 'test' };
  }
  const hasBegun = course.chapters
    .flatMap((chapter) => [...mainItems(chapter), ...chapter.optional])
    .some(({ tasks }) => tasks?.some((task) => progress.done.includes(task)));
  // An experiment that was found by search does not begin the course.
  if (!hasBegun && (!progress.place || stops.every(isOpen))) return undefined;
  // Earlier releases stored no place, and counted only lessons.
  const lessons = progress.place ? [] : stops.filter(({ item }) => item.kind === 'lesson');
  return [...lessons, ...stops].find(isOpen) ?? { kind: 'test' };
}

/** Returns where Next and Skip lead from an item. An optional item leads back to its chapter. */
export function nextAfter(course: Syllabus, chapter: CourseChapter, item: CourseItem): Destination {
  const stops = stopsIn(chapter);
  const index = stops.findIndex((stop) => stop.item.key === item.key);
  if (index < 0) return { kind: 'chapter', chapter };
  const following = course.chapters
    .slice(course.chapters.findIndex(({ id }) => id === chapter.id) + 1)
    .find((later) => mainItems(later).length > 0);
  return (
    stops[index + 1] ?? (following ? { kind: 'chapter', chapter: following } : { kind: 'test' })
  );
}
