import { create } from 'zustand';
import { setChangesOpen } from './changesOpen.ts';
import type { DraftInput } from './draftInput.ts';
import type { DraftRun } from './runDraft.ts';

/** What the editor and the caption know about the draft, beyond its picture. */
export interface DraftDetails {
  readonly input: DraftInput;
  readonly run: DraftRun;
}

/** Those of the draft that is shown. */
export const useDraftDetails = create<DraftDetails | undefined>(() => undefined);

/** Takes the details of the draft that is shown next; undefined for the cluster. */
export function setDraftDetails(details: DraftDetails | undefined): void {
  useDraftDetails.setState(details, true);
  if (!details) setChangesOpen(false);
}
