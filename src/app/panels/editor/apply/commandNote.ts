import { create } from 'zustand';
import type { TextKey } from '../../../base/kit/translate.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';

/** A command other than `kubectl apply` that belongs to what a button has done. */
interface CommandNote {
  /** The id of the file below which it is shown. */
  readonly file: number;
  /** It is '' if the command is shown elsewhere. */
  readonly command: string;
  /** The key of its explanation, with the namespace. */
  readonly why: TextKey;
}

/** Holds the note until the next Apply or Undo, or until it is closed. */
export const useCommandNote = create<CommandNote | undefined>(() => undefined);

/** Shows a command and its explanation below a file, by default the active one. */
export function noteCommand(
  command: string,
  why: TextKey,
  file = activeFile(useEditor.getState()).id,
): void {
  useCommandNote.setState({ file, command, why }, true);
}

/** Removes the note. */
export function clearCommandNote(): void {
  useCommandNote.setState(undefined, true);
}
