import { fetchClicked } from '../../../base/kit/fetchLate.ts';

/** Opens a lesson's text in the lesson editor, or else the last draft. Few learners need that code. */
export async function openInEditor(text?: string): Promise<void> {
  (await fetchClicked(() => import('../../curriculum/draft/draft.ts')))?.editLesson(text);
}
