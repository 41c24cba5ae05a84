import { loadDocuments } from '../../../base/documents/loadDocuments.ts';
import { OWN_SECTION } from '../../../base/experimentFiles/experimentNames.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { showProblems, turnToPage } from '../../curriculum/coursePage.ts';
import { editLesson } from '../../curriculum/draft/draft.ts';
import { loadNamedExperiment } from '../../experiments/loadNamedExperiment.ts';

/** Opens an experiment's text in the editor, above the list of the user's own. */
export async function editCopy(name: string): Promise<void> {
  const [read] = await Promise.all([
    fetchClicked(() => loadNamedExperiment(name)),
    loadDocuments(),
  ]);
  turnToPage(OWN_SECTION);
  if (read && 'value' in read) editLesson(read.value.source);
  else if (read) showProblems(read);
}
