import { OWN } from '../../../course/lessons/course/Syllabus.ts';
import { copyProjects } from '../../base/documents/projectFolders.ts';
import { renameOpenCourse } from './playerStore.ts';
import { moveUnfinished } from './unfinished.ts';

/** Keeps the open lesson, the unfinished ones and the written files with a course that now has another key. */
export function followCourse(from: string, to: string): void {
  renameOpenCourse(OWN + from, OWN + to);
  copyProjects(OWN + from, OWN + to);
  moveUnfinished(OWN + from, OWN + to);
}
