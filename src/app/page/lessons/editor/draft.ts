import { create } from 'zustand';
import { setPresenting } from '../../../base/stores/viewStore.ts';
import { showIndex } from '../catalogue.ts';
import EXAMPLE from './example.yaml?raw';
import { storedDraft, storeDraft } from './storedDraft.ts';

interface Draft {
  readonly open: boolean;
  readonly text: string;
  /** The visitor's text that another file replaced, so that it can be restored. */
  readonly replaced: string | undefined;
}

/** The lesson in the lesson editor. */
export const useDraft = create<Draft>(() => ({
  open: false,
  text: storedDraft() ?? EXAMPLE,
  replaced: undefined,
}));

/** Stores what was typed. */
export function setDraft(text: string): void {
  useDraft.setState({ text });
  storeDraft(text);
}

/** Opens the lesson editor, with another text if one is given. The stored draft changes only by typing. */
export function editLesson(text?: string): void {
  const typed = storedDraft();
  if (text !== undefined) useDraft.setState({ text, replaced: typed === text ? undefined : typed });
  useDraft.setState({ open: true });
  setPresenting(false);
  showIndex();
}

/** Closes the lesson editor; its text stays. */
export function closeLessonEditor(): void {
  useDraft.setState({ open: false });
}
