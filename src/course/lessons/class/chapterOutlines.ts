import { mainItems } from '../course/itinerary.ts';
import type { CourseItem, Syllabus } from '../course/Syllabus.ts';
import type { Outline, Progress } from '../Progress.ts';

/** Returns whether a class learns by chapters. The files of earlier releases have none of these fields. */
export function followsChapters(students: readonly Progress[]): boolean {
  return students.some(
    ({ place, seen, guesses }) => place ?? seen.length + Object.keys(guesses).length > 0,
  );
}

function lessonsIn(items: readonly CourseItem[]): Outline['lessons'] {
  return items.flatMap(({ id, title, tasks }) => (tasks ? { id, title, tasks: [...tasks] } : []));
}

/** Returns an outline for each chapter, followed by the `others`. Each lesson is listed once. */
export function chapterOutlines(course: Syllabus, others: readonly Outline[]): readonly Outline[] {
  // Skipping an optional lesson must not count as being stuck, so each has its own outline.
  const chapters = course.chapters.flatMap((chapter) =>
    [mainItems(chapter), ...chapter.optional.map((item) => [item])].map((items) => ({
      id: chapter.id,
      title: chapter.title,
      lessons: lessonsIn(items),
    })),
  );
  const listed = new Set<string | undefined>();
  return [...chapters, ...others].map(({ id, title, lessons }) => ({
    id,
    title,
    lessons: lessons.filter(({ tasks: [first] }) => !listed.has(first) && listed.add(first)),
  }));
}
