import { showApplicationTab } from '../../../base/stores/applicationStore.ts';
import { wantDraft } from '../../../base/stores/draftStore.ts';
import { select, showView } from '../../../base/stores/viewStore.ts';

/** Opens the Application diagram with the draft of the active file. */
export function openDraft(): void {
  showView('application');
  showApplicationTab('diagram');
  select('');
  wantDraft();
}
