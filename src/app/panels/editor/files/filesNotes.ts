import { create } from 'zustand';
import type { Verdict } from '../../../base/stores/editorStore.ts';
import { showEditor, useEditor } from '../../../base/stores/editorStore.ts';

/** Why a file or a text was not opened in the editor: a key of `files.json` and its parameters. */
export interface Refused {
  readonly code:
    | 'tooLarge'
    | 'binary'
    | 'encoding'
    | 'utf16'
    | 'folder'
    | 'tooMany'
    | 'full'
    | 'noFolders'
    | 'unreadable'
    | 'pasteTooLarge'
    | 'download'
    | 'empty'
    | 'zip'
    | 'zipTooLarge'
    | 'run'
    | 'snapshot'
    | 'badSnapshot'
    | 'served'
    | 'link'
    | 'data'
    | 'backup'
    | 'classTable'
    | 'whyTable'
    | 'picture';
  readonly params: Readonly<Record<string, string | number>>;
  /** Opens the file, if that needs the user's decision. */
  readonly open?: () => void;
}

/** What the last drop or file dialog has put into the editor. */
export interface Opened {
  readonly count: number;
  /** One of the files is a manifest or a kustomization. */
  readonly canApply: boolean;
  readonly replaced: readonly string[];
  /** The one file that was replaced is the same file in UTF-8. */
  readonly isConverted?: true;
  /** Is absent once it was used. */
  readonly undo?: () => void;
}

/** A file or a subfolder of a folder or a zip that the editor has not opened. */
export interface Omitted {
  readonly name: string;
  readonly reason: 'tooling' | 'media' | 'tooLarge' | 'unreadable' | 'binary';
}

/** A file that Apply all has left out. */
export interface SkippedFile {
  readonly name: string;
  readonly reason: 'other' | 'example' | 'compose' | 'chart' | 'unlisted' | 'overlay';
}

/** The result of Apply all. Each verdict names its file. */
export interface AppliedAll {
  readonly verdicts: readonly Verdict[];
  readonly skipped: readonly SkippedFile[];
}

/** What the user must know about the zip of Download all. */
export interface Zipped {
  readonly commands: readonly string[];
  readonly renamed: readonly (readonly [inEditor: string, inZip: string])[];
  readonly leftOut: readonly string[];
}

interface FilesNotes {
  readonly refused?: readonly Refused[] | undefined;
  readonly omitted?: readonly Omitted[] | undefined;
  readonly opened?: Opened | undefined;
  readonly applied?: AppliedAll | undefined;
  readonly zipped?: Zipped | undefined;
  /** The name of the file whose tab was just closed. */
  readonly closed?: string | undefined;
}

/** The notes between the editor's tabs and its text. */
export const useFilesNotes = create<FilesNotes>(() => ({}));

/** Shows these notes, or closes those that are undefined. The others stay. */
export function setFilesNotes(notes: FilesNotes): void {
  useFilesNotes.setState(notes);
}

/** Lists what was refused, in place of the last such list. */
export function showRefused(refused: readonly Refused[]): void {
  // On a phone, the editor may be folded or covered.
  if (refused.length > 0) showEditor();
  setFilesNotes({ refused: refused.length > 0 ? refused : undefined });
}

/** Says where the file of a closed tab is, until the user goes on in the editor. */
export function noteClosed(name: string): void {
  setFilesNotes({ closed: name });
  const stop = useEditor.subscribe((now, was) => {
    if (now.files === was.files && now.active === was.active) return;
    stop();
    setFilesNotes({ closed: undefined });
  });
}

/** Closes the notes that an Apply makes obsolete. The Undo of a replacement stays. */
export function closeNotesForApply(): void {
  useFilesNotes.setState(({ opened }) => (opened?.replaced.length ? { opened } : {}), true);
}

/** Closes all notes, because the editor has other files. */
export function closeFilesNotes(): void {
  useFilesNotes.setState({}, true);
}
