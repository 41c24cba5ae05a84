import { create } from 'zustand';
import { activeFile, useEditor } from './editorStore.ts';

/** The line that the open task of a lesson asks to change, and the id of its file. 0 is none. */
const useTask = create(() => ({ file: 0, line: 0 }));

/** Lights a line of a file for the open task; the line 0 lights none. */
export function setTaskLine(file: number, line: number): void {
  useTask.setState({ file, line });
}

/** Returns the task's line if it is in the active file, and otherwise 0. */
export function useTaskLine(): number {
  const active = useEditor((s) => activeFile(s).id);
  return useTask((task) => (task.file === active ? task.line : 0));
}
