import { create } from 'zustand';

/** Whether the list of a draft's changes is unfolded. It takes the place of "Differs from the cluster". */
export const useChangesOpen = create<boolean>(() => false);

/** Unfolds or folds it. */
export function setChangesOpen(isOpen: boolean): void {
  useChangesOpen.setState(isOpen, true);
}
