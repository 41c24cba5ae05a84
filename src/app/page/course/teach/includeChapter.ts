import { changeChapter } from '../../../../course/lessons/class/courseEdits.ts';
import type { CourseChapter } from '../../../../course/lessons/course/Syllabus.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { translate } from '../../../base/kit/translate.ts';
import { editCourse } from './editCourse.ts';

/** Ticks or unticks a chapter. An unticked one keeps its place and its edits. */
export function includeChapter({ id, title }: CourseChapter, isIncluded: boolean): void {
  editCourse(
    (file) => changeChapter(file, id, { hidden: isIncluded ? undefined : true }),
    translate(isIncluded ? 'teach:did.include' : 'teach:did.omit', { title: plainTitle(title) }),
  );
}
