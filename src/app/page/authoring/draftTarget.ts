import { create } from 'zustand';

/** The place in a course for which a draft is written. */
interface DraftTarget {
  /** The key of the draft. */
  readonly key: string;
  /** The text of the editor's button. */
  readonly label: string;
  readonly take: (text: string) => void;
}

/** It outlasts the editor, which closes while the draft is tried. */
export const useDraftTarget = create<DraftTarget | undefined>(() => undefined);

/** Gives the editor a button that puts its text into a course, or takes that button away. */
export function setDraftTarget(target?: DraftTarget): void {
  useDraftTarget.setState(target, true);
}
