import { discardFile, markLent, openFile, useEditor } from '../../base/stores/editorStore.ts';

/** Opens a step's file in the editor, for live use only. */
export function lendFile(name: string, text: string): void {
  const before = useEditor.getState().files.length;
  openFile(name, text);
  const { files, active } = useEditor.getState();
  if (files.length > before) markLent(active);
}

/** Removes the lent files that the user has not changed. */
export function takeBack(): void {
  for (const { id, isLent } of useEditor.getState().files) if (isLent) discardFile(id);
}
