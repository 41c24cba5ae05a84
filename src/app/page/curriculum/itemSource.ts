import type { CourseItem, Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { builtInSource } from '../../../course/lessons/experiment/builtInExperiments.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { builtInFolder } from './builtInFolder.ts';

const LECTURES = import.meta.glob<string>('../../../course/scenarios/lectures/*.yaml', {
  query: '?raw',
  import: 'default',
});

async function findSource(
  course: Syllabus,
  { kind, id, file }: CourseItem,
): Promise<string | undefined> {
  if (file !== undefined)
    return (await import('./savedCourses.ts')).findSavedCourse(course.id)?.items.get(file)?.source;
  if (kind === 'lecture') return LECTURES[`../../../course/scenarios/lectures/${id}.yaml`]?.();
  return kind === 'experiment' ? builtInSource(id) : (await builtInFolder(id))?.[`${id}.yaml`];
}

/** Resolves to the text of an item's file. Rejects if the item is unavailable or its download fails. */
export async function itemSource(course: Syllabus, item: CourseItem): Promise<string> {
  const source = await fetchLate(() => findSource(course, item));
  if (source === undefined) throw new Error(`${item.key} is not in the course ${course.id}`);
  return source;
}
