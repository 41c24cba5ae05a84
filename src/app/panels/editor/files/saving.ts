import { create } from 'zustand';
import { activeFile, saveFiles, useEditor } from '../../../base/stores/editorStore.ts';

/** The text with which the user last saved each file, by its id. */
export const useSaved = create<Readonly<Record<number, string>>>(() => ({}));

/** Stores the files at once, which otherwise happens shortly after each keystroke. */
export function saveActive(): void {
  const { id, text } = activeFile(useEditor.getState());
  saveFiles();
  useSaved.setState({ [id]: text });
}
