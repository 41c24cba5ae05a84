import type { Attempt, TaskStatus } from '../../lessons/Attempt.ts';
import { fill } from '../../lessons/variables.ts';
import { NARROW } from '../frame/useMedia.ts';
import { activeFile, closeFile, openFile, useEditor } from '../stores/editorStore.ts';
import { selectWhenThere } from '../stores/selectWhenThere.ts';
import { useView } from '../stores/viewStore.ts';
import { usePlayer } from './playerStore.ts';

/** Closes the files that lessons opened, unless the visitor has changed them. */
export function closeLessonFiles(): void {
  const { files, closed } = useEditor.getState();
  for (const { id, text } of usePlayer.getState().opened) {
    if (files.some((f) => f.id === id && f.text === text)) closeFile(id);
  }
  useEditor.setState({ closed });
  usePlayer.setState({ opened: [] });
}

function openLessonFile(name: string, text: string): void {
  const before = useEditor.getState().files.length;
  openFile(name, text);
  const editor = useEditor.getState();
  if (editor.files.length > before)
    usePlayer.setState((p) => ({ opened: [...p.opened, activeFile(editor)] }));
}

/** Opens the file and the panel of a task and selects its object. A narrow page keeps its tab. */
export async function arrangePage(attempt: Attempt, { index, vars }: TaskStatus): Promise<void> {
  const { tasks } = attempt.lesson;
  const { open, select } = tasks[index]!;
  if (open) openLessonFile(open, await attempt.manifest(open));
  else if (attempt.records.length === 1) openLessonFile('scratch', '');
  if (window.matchMedia(NARROW).matches) return;
  const panel = tasks.slice(0, index + 1).findLast((t) => t.panel)?.panel;
  if (panel) useView.getState().openTab(panel);
  // A new cluster starts without a selection; one that was made while it was prepared stays.
  const hasChosen = attempt.records.length === 1 && useView.getState().selected !== '';
  if (select && !hasChosen) selectWhenThere(fill(select, vars));
}
