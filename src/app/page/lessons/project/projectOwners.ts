import {
  clearCurrent,
  documentsOf,
  findDocument,
  setCurrent,
} from '../../../base/documents/documents.ts';
import { hasAllOf } from '../../../base/documents/SavedDocument.ts';
import { isOfCurrentLearner, useProgress } from '../../curriculum/progress.ts';

// The key of a project's document is `LEARNER/COURSE/LESSON/FOLDER`. Nothing here replaces a document.

/** Gives a course under its new key the folders that it lacks. They stay under the old one too, for Undo. */
export function copyProjects(from: string, course: string): void {
  for (const document of documentsOf('project')) {
    const key = document.key.replace(`/${from}/`, `/${course}/`);
    if (!findDocument('project', key)) setCurrent({ ...document, key });
  }
}

/** Gives the learner the folders of a progress that was added to theirs. */
export function adoptProjects(ids: readonly string[]): void {
  for (const document of documentsOf('project')) {
    const [learner = '', ...rest] = document.key.split('/');
    if (!ids.includes(learner) || isOfCurrentLearner({ learner })) continue;
    const key = [useProgress.getState().id, ...rest].join('/');
    const own = findDocument('project', key);
    if (!own) setCurrent({ ...document, key });
    if (!own || hasAllOf(own, document)) clearCurrent(document);
  }
}
