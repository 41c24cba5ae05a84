import { create } from 'zustand';
import type { ForkResult } from '../../../protocol/draft.ts';
import { useApplication } from './applicationStore.ts';
import { lastEdit, showEditor, useEditor } from './editorStore.ts';
import { useProject } from './lessonStore.ts';
import { onPermission } from './permissions.ts';
import { useView } from './viewStore.ts';

/** A new object that lacks a required field. Its name in the key is '' if it has none yet. */
export interface UnfinishedObject {
  readonly key: string;
  /** The field's own name: `containers`. */
  readonly needs: string;
}

/** What Apply would make of a file. */
export interface Draft extends ForkResult {
  readonly unfinished: readonly UnfinishedObject[];
  /** By key, the key that the same document had in the previous draft, if that was another. */
  readonly renamed: Readonly<Record<string, string>>;
}

/** Why the cluster is shown although a draft is wanted. */
export interface NoDraft {
  readonly why: 'costly' | 'tooLarge' | 'noServer' | 'failed';
  readonly message?: string;
}

interface DraftState {
  /** The open file would change the cluster, and may have a draft. */
  readonly isOffered: boolean;
  /** What has asked for a draft. After an edit, one is shown only if it changes something. */
  readonly wanted: 'edit' | 'button' | undefined;
  readonly noDraft: NoDraft | undefined;
  /** The next draft has taken more than a second so far. */
  readonly isUpdating: boolean;
  /** The newest draft of the open file. It stays while Now is shown, so that both share a layout. */
  readonly draft: Draft | undefined;
  readonly shows: 'now' | 'draft';
  /** The numbers that the editor's list has given to the rejections of objects, by key. */
  readonly rejectionNumbers: Readonly<Record<string, number>>;
}

export const useDraft = create<DraftState>(() => ({
  isOffered: false,
  wanted: undefined,
  noDraft: undefined,
  isUpdating: false,
  draft: undefined,
  shows: 'now',
  rejectionNumbers: {},
}));

/** Returns the draft if it is drawn in place of the cluster. */
export const shownDraft = ({ draft, shows }: DraftState): Draft | undefined =>
  shows === 'draft' ? draft : undefined;

/** Returns whether the caption is about a draft. */
export const hasDraftCaption = ({ shows, noDraft, isUpdating }: DraftState): boolean =>
  shows === 'draft' || noDraft !== undefined || isUpdating;

const NOW = { wanted: undefined, noDraft: undefined, isUpdating: false, shows: 'now' } as const;

/** The files whose draft was shown last, and not the cluster. */
const drafted = new Set<number>();

/** All files of a writing lesson share one draft. No file has the id 0. */
const ownerOf = (file = useEditor.getState().active): number => (useProject.getState() ? 0 : file);

/** Shows the cluster until the next edit. */
export function showNow(): void {
  drafted.delete(ownerOf());
  useDraft.setState(NOW);
}

/** Shows the cluster while the file, the editor or the diagram is away. */
export function suspendDraft(): void {
  useDraft.setState({ ...NOW, draft: undefined });
}

/** Asks again for the draft of a file that has come back. */
export function resumeDraft(file: number): void {
  if (drafted.has(ownerOf(file)) && !useDraft.getState().wanted)
    useDraft.setState({ wanted: 'edit' });
}

/** Shows the cluster until the next edit, and frees the places that the draft has kept. */
export function endDraft(): void {
  showNow();
  suspendDraft();
}

/** The number that was pressed last in a draft. */
export const pressedNumber = create(() => ({ number: 0 }));

/** Lets the editor's list show the diagnostic with a number. */
export function pressNumber(number: number): void {
  showEditor();
  pressedNumber.setState({ number });
}

/** Asks for the draft of the open file, whatever its size. */
export function wantDraft(): void {
  useDraft.setState({ wanted: 'button', noDraft: undefined });
}

/** Records whether the switch between the cluster and the draft is offered. */
export function offerDraft(isOffered: boolean): void {
  useDraft.setState({ isOffered, ...(!isOffered && { noDraft: undefined }) });
}

/** Records how far the wanted draft has come. */
export function updateDraft(news: Partial<Omit<DraftState, 'isOffered'>>): void {
  if (news.shows) drafted[news.shows === 'draft' ? 'add' : 'delete'](ownerOf());
  useDraft.setState(news);
}

function showsDiagram(): boolean {
  const { view, inPlace, presenting } = useView.getState();
  const isInFront = view === 'application' && !inPlace && !presenting;
  return isInFront && useApplication.getState().shows === 'diagram';
}

/** Whether the Application diagram is in front. Nothing runs ahead elsewhere. */
export const useDiagramOpen = create<boolean>(showsDiagram);

for (const store of [useView, useApplication])
  store.subscribe(() => useDiagramOpen.setState(showsDiagram(), true));
useEditor.subscribe(({ active }, was) => ownerOf(active) === ownerOf(was.active) || suspendDraft());

// An edit in a lesson or a puzzle must not bring up a draft when that ends.
for (const permission of ['ownFiles', 'advise'] as const) onPermission(permission, endDraft);
useProject.subscribe(endDraft);

// The code of drafts loads only after the first edit, which must not be missed.
lastEdit.subscribe(({ file }) => {
  const isInSight = useDiagramOpen.getState() && ownerOf(file) === ownerOf();
  if (isInSight && !useDraft.getState().wanted) useDraft.setState({ wanted: 'edit' });
});
