import { classLecture } from '../../../../course/lessons/class/classLecture.ts';
import { readQuestions } from '../../../../course/lessons/class/readQuestions.ts';
import { classItems } from '../../../../course/lessons/course/itinerary.ts';
import type { CourseItem, ItemKind, Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { readLecture } from '../../../../course/lessons/lecture/readLecture.ts';
import type { Read } from '../../../../course/lessons/readDocument.ts';
import { refusal } from '../../../../course/lessons/readDocument.ts';
import { findCourse, loadCourses } from '../../curriculum/courses.ts';
import { itemSource } from '../../curriculum/itemSource.ts';
import type { NamedLecture } from '../NamedLecture.ts';
import { readClassName } from './className.ts';
import { labLink } from './courseLink.ts';
import { numberedSteps } from './numberedSteps.ts';
import { loadTexts } from '../../../base/kit/loadTexts.ts';
import { inLanguage, translate } from '../../../base/kit/translate.ts';

/** The presenter may change the language, so the lecture has both. */
async function loadHeadings() {
  const languages = ['en', 'ko'];
  await Promise.all(languages.map((language) => loadTexts(language, ['teach'])));
  const heading = (key: 'votes' | 'lab' | 'more') =>
    Object.fromEntries(
      languages.map((language) => [
        language,
        inLanguage(language, () => translate(`teach:slide.${key}`)),
      ]),
    );
  return { votes: heading('votes'), lab: heading('lab'), more: heading('more') };
}

async function voteOn(course: Syllabus, item: CourseItem) {
  const source = await itemSource(course, item);
  const predict = (await readQuestions('experiment', source)).size > 0;
  return { id: item.id, title: item.title, predict, ...(item.file && { source }) };
}

/** Puts together the lecture that Present plays for a chapter. */
export async function findClass(name: string): Promise<Read<Required<NamedLecture>>> {
  const named = readClassName(name);
  await loadCourses();
  const course = named && findCourse(named.course);
  const chapter = course?.chapters.find(({ id }) => id === named?.chapter);
  if (!course || !chapter) return refusal('noLecture', name, 0);
  const all = (kind: ItemKind) => classItems(chapter).filter((item) => item.kind === kind);
  const [lectures, votes, link, headings] = await Promise.all([
    Promise.all(all('lecture').map((item) => itemSource(course, item))),
    Promise.all(all('experiment').map((item) => voteOn(course, item))),
    labLink(course, chapter),
    loadHeadings(),
  ]);
  const labs = all('lesson').map(({ title }) => title);
  const source = classLecture({ ...chapter, lectures, votes, labs, link, headings });
  const read = readLecture(source);
  if ('problems' in read) return read;
  const numbered = numberedSteps(read.value, all('lecture'), lectures);
  return { value: { name, lecture: read.value, source, numbered } };
}
