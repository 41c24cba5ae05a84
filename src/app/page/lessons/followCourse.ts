import { chooseSection, useView } from '../../base/stores/viewStore.ts';
import { OWN } from '../../../lessons/course/Syllabus.ts';
import { rememberCourse, useCourseStore } from '../curriculum/courseStore.ts';
import { renameOpenCourse } from './playerStore.ts';
import { moveUnfinished } from './unfinished.ts';

/** Keeps the open lesson and the open page of the index with a course that now has another key. */
export function followCourse(from: string, to: string): void {
  renameOpenCourse(OWN + from, OWN + to);
  moveUnfinished(OWN + from, OWN + to);
  if (useCourseStore.getState().chosen === OWN + from) rememberCourse(OWN + to);
  // The index turns to its first page when the course that it shows is gone.
  if (['', OWN + from].includes(useView.getState().section)) chooseSection(OWN + to);
}
