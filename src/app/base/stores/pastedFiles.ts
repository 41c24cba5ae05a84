import { create } from 'zustand';
import { useEditor } from './editorStore.ts';

/** The ids of the files into which a text was pasted or dropped. */
export const usePastedFiles = create<readonly number[]>(() => []);

useEditor.subscribe(({ files }, was) => {
  if (files === was.files) return;
  const ids = usePastedFiles.getState();
  const left = ids.filter((id) => files.some((file) => file.id === id));
  if (left.length < ids.length) usePastedFiles.setState(left, true);
});

/** Returns whether a text was pasted or dropped into a file. */
export function wasPasted(id: number): boolean {
  return usePastedFiles.getState().includes(id);
}

/** Records that a text was pasted or dropped into the active file. */
export function notePasted(): void {
  const { active } = useEditor.getState();
  if (!wasPasted(active)) usePastedFiles.setState((ids) => [...ids, active], true);
}
