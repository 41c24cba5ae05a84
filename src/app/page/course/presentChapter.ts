import type { CourseChapter, Syllabus } from '../../../course/lessons/course/Syllabus.ts';
import { siblingUrl } from '../../base/link/experimentUrl.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { className } from '../lectures/class/className.ts';

/** Opens the slides of the class on a chapter, from any page. */
export function presentChapter(course: Syllabus, chapter: CourseChapter): void {
  void handedIn().moveTo(siblingUrl({ lecture: className(course.id, chapter.id) }));
}
