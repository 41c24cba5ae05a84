import { create } from 'zustand';

/** Whether "Differs from the cluster" is unfolded. With a draft, it then lists all that Apply would change. */
export const useChangesOpen = create<boolean>(() => false);

/** Unfolds or folds it. */
export function setChangesOpen(isOpen: boolean): void {
  useChangesOpen.setState(isOpen, true);
}
