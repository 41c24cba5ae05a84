import { create } from 'zustand';
import { documentsOf, findDocument, saveDocument } from '../../../base/documents/documents.ts';
import { contentOf, draftDocument } from '../../../base/documents/kinds.ts';
import { followDocuments, loadDocuments } from '../../../base/documents/loadDocuments.ts';
import { OWN_SECTION } from '../../../base/experimentFiles/experimentNames.ts';
import { newId } from '../../../base/kit/newId.ts';
import { setPresenting } from '../../../base/stores/viewStore.ts';
import { showIndex } from '../coursePage.ts';
import EXAMPLE from './example.yaml?raw';
import { storedDraft } from './storedDraft.ts';

interface Draft {
  readonly open: boolean;
  /** The key of its document, which exists from the first edit. It is '' until a text is opened. */
  readonly key: string;
  readonly text: string;
  /** The text of the draft that was edited before this one was opened. */
  readonly replaced: string | undefined;
  /** The editor has opened again because its lecture was left. */
  readonly wasPresented: boolean;
}

/** The pause in typing after which a preview runs again. */
export const TYPING_PAUSE_MS = 700;

const NO_DRAFT: Draft = {
  open: false,
  key: '',
  text: EXAMPLE,
  replaced: undefined,
  wasPresented: false,
};

/** The lesson, lecture or experiment in the lesson editor. */
export const useLessonDraft = create<Draft>(() => NO_DRAFT);

let savedKeys: readonly string[] = [];

// The open draft can be edited in another tab, and deleted in Saved work.
followDocuments('draft', (drafts) => {
  const { key, open } = useLessonDraft.getState();
  const text = contentOf(findDocument('draft', key));
  if (text !== undefined) useLessonDraft.setState({ text });
  else if (!open && savedKeys.includes(key)) useLessonDraft.setState(NO_DRAFT);
  savedKeys = drafts.map((draft) => draft.key);
});

/** Saves what was typed. */
export function setDraft(text: string): void {
  saveDocument(draftDocument(useLessonDraft.getState().key, text));
}

/** Opens the lesson editor with a text, or else where it was. Editing a new text starts a new draft. */
export function editLesson(given?: string): void {
  if (given !== undefined || useLessonDraft.getState().key === '') {
    const last = storedDraft();
    const text = given ?? last ?? EXAMPLE;
    const key = documentsOf('draft').findLast((draft) => contentOf(draft) === text)?.key ?? newId();
    useLessonDraft.setState({ key, text, replaced: last === text ? undefined : last });
  }
  useLessonDraft.setState({ open: true });
  setPresenting(false);
  showIndex();
}

/** Returns from a lecture to the editor in which it was started. */
export function editPresented(): void {
  useLessonDraft.setState({ wasPresented: true });
  editLesson();
}

/** Opens the editor with a generated experiment. It exists nowhere else, so it is saved before its first edit. */
export async function editGenerated(text: string): Promise<void> {
  await loadDocuments();
  showIndex(OWN_SECTION);
  editLesson(text);
  setDraft(text);
}

/** Closes the lesson editor; its text stays. */
export function closeLessonEditor(): void {
  useLessonDraft.setState({ open: false, wasPresented: false });
}
