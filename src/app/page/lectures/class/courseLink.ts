import { sharedCourse } from '../../../../course/lessons/class/sharedCourse.ts';
import { mainItems } from '../../../../course/lessons/course/itinerary.ts';
import { withRevision } from '../../../../course/lessons/course/revision.ts';
import type {
  CourseChapter,
  CourseItem,
  Syllabus,
} from '../../../../course/lessons/course/Syllabus.ts';
import { OWN, PHASES } from '../../../../course/lessons/course/Syllabus.ts';
import type { Folder } from '../../../../course/lessons/readLesson.ts';
import { documentsOf } from '../../../base/documents/documents.ts';
import { revisionOf } from '../../curriculum/courseOrigin.ts';
import { courseFileOf, writeCourse } from '../../curriculum/courseFiles.ts';
import { lectureFragment } from '../lectureLink.ts';
import { QR_LINK_MAX } from '../qrLimit.ts';

/** Returns the items of all chapters of a course. */
export function allItems({ chapters }: Syllabus): readonly CourseItem[] {
  return chapters.flatMap((chapter) => PHASES.flatMap((phase) => chapter[phase]));
}

/** Returns the file that students get. `items` has the texts of those that are shared without some files. */
export function sharedSource(course: Syllabus, includesNotes = false, items: Folder = {}): string {
  const lectures = allItems(course).flatMap(({ kind, file }) =>
    kind === 'lecture' && file ? file : [],
  );
  const whole = courseFileOf(course.id);
  const files = { ...whole.files, ...items };
  const text = writeCourse(sharedCourse({ ...whole, files }, includesNotes ? [] : lectures));
  const saved = documentsOf('course').find(({ key }) => OWN + key === course.id);
  return saved ? withRevision(text, revisionOf(saved)) : text;
}

/** Returns what follows the page's URL in a link to a course, or undefined if its `source` is too large. */
export async function courseLink(
  id: string,
  source: string,
  chapter?: string,
): Promise<string | undefined> {
  const query = chapter ? `?panel=lessons&chapter=${chapter}` : '';
  if (!id.startsWith(OWN)) return `${query || '?panel=lessons'}&section=${id}`;
  return (await lectureFragment(source))?.replace('#lecture=', `${query}#course=`);
}

/** Returns a link to a chapter's lab that fits into a QR code, if there is one. */
export async function labLink(
  course: Syllabus,
  chapter: CourseChapter,
): Promise<string | undefined> {
  const lab = mainItems(chapter).find(({ kind }) => kind === 'lesson');
  if (!lab) return undefined;
  // For a student who has opened the course before, this link continues in it.
  const bare = lab.file === undefined ? `?lesson=${lab.id}` : undefined;
  if (!course.id.startsWith(OWN)) return bare;
  // Parsing and compressing own items takes long, and they never fit.
  if (allItems(course).some(({ file }) => file)) return bare;
  const link = await courseLink(course.id, sharedSource(course), chapter.id);
  const { origin, pathname } = window.location;
  return link && (origin + pathname + link).length <= QR_LINK_MAX ? link : bare;
}
