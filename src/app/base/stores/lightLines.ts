import type { EditorFile } from './editorStore.ts';
import { activeFile, useEditor } from './editorStore.ts';

/** Puts a file in front and lights lines in it until the text or the file changes. */
export function lightLines(file: EditorFile, lit: readonly number[], focus: boolean): void {
  const line = lit[0]!;
  useEditor.setState({ active: file.id, lit, litTone: 'blue', reveal: { line, focus } });
  const stop = useEditor.subscribe((now) => {
    if (now.lit === lit && now.active === file.id && activeFile(now).text === file.text) return;
    stop();
    if (now.lit === lit) useEditor.setState({ lit: [] });
  });
}
