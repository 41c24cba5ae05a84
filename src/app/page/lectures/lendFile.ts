import { discardFile, openFile, useEditor } from '../../base/stores/editorStore.ts';

/** The step's file, while it is in the editor for live use. */
let lent: { readonly id: number; readonly text: string } | undefined;

/** Opens a step's file in the editor. */
export function lendFile(name: string, text: string): void {
  const before = useEditor.getState().files.length;
  openFile(name, text);
  const { files, active } = useEditor.getState();
  if (files.length > before) lent = { id: active, text };
}

/** Removes that file, unless the user has changed it. */
export function takeBack(): void {
  const { files } = useEditor.getState();
  if (lent && files.some((f) => f.id === lent!.id && f.text === lent!.text)) discardFile(lent.id);
  lent = undefined;
}
