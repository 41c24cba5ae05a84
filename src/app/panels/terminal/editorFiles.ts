import type { ShellFiles } from '../../../terminal/HomeFiles.ts';
import { fileNames, readContent, removeContent, writeContent } from '../editor/fileContents.ts';
import {
  activateFile,
  activeFile,
  lightLines,
  revealLine,
  setAsVi,
  showEditor,
  useEditor,
} from '../../base/stores/editorStore.ts';

const FILES_MAX = 200;

function write(name: string, content: string, show: boolean): void {
  if (readContent(name) === undefined && fileNames().length >= FILES_MAX)
    throw new Error(`the editor holds at most ${FILES_MAX} files; /tmp has room for more`);
  const active = writeContent(name, content);
  if (show && active !== undefined) activateFile(active);
}

/** The editor's files, as the terminal's home directory. */
export const EDITOR_FILES: ShellFiles = {
  names: fileNames,
  read: readContent,
  write: (name, content) => write(name, content, /\.ya?ml$/.test(name)),
  remove: removeContent,
  open(name, content, line) {
    write(name, content, true);
    setAsVi(true);
    showEditor();
    const last = content.split('\n').length;
    if (line > 1) lightLines(activeFile(useEditor.getState()), [Math.min(line, last)], true);
    else revealLine(1);
  },
};
