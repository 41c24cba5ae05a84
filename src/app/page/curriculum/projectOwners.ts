import {
  clearCurrent,
  deleteDocument,
  documentsOf,
  findDocument,
  setCurrent,
} from '../../base/documents/documents.ts';
import { isOfCurrentLearner, useProgress } from './progress.ts';

// The key of a project's document is `LEARNER/COURSE/LESSON/FOLDER`.

/** Gives a course under its new key the folders that it lacks. They stay under the old one too, for Undo. */
export function copyProjects(from: string, course: string): void {
  for (const document of documentsOf('project')) {
    const key = document.key.replace(`/${from}/`, `/${course}/`);
    if (!findDocument('project', key)) setCurrent({ ...document, key });
  }
}

/**
 * Gives the learner the folders of a progress that was added to theirs. Of two from one lesson, an older
 * one of theirs goes to the trash. Returns a function that undoes this.
 */
export function adoptProjects(ids: readonly string[]): () => void {
  const undos = documentsOf('project').flatMap((document) => {
    const [learner = '', ...rest] = document.key.split('/');
    if (!ids.includes(learner) || isOfCurrentLearner({ learner })) return [];
    const key = [useProgress.getState().id, ...rest].join('/');
    const own = findDocument('project', key);
    if (own && own.at > document.at) return [];
    clearCurrent(document);
    setCurrent({ ...document, key });
    return () => {
      deleteDocument('project', key);
      for (const before of [own, document]) if (before) setCurrent(before);
    };
  });
  return () => undos.forEach((undo) => undo());
}
