import type { ShellFiles } from '../../../terminal/HomeFiles.ts';
import { activateFile } from '../../base/stores/editorStore.ts';
import { fileNames, readContent, removeContent, writeContent } from '../editor/fileContents.ts';

const FILES_MAX = 200;

function write(name: string, content: string): void {
  if (readContent(name) === undefined && fileNames().length >= FILES_MAX)
    throw new Error(`the editor holds at most ${FILES_MAX} files; /tmp has room for more`);
  const id = writeContent(name, content);
  if (/\.ya?ml$/.test(name) && id !== undefined) activateFile(id);
}

/** The editor's files, as the terminal's home directory. */
export const EDITOR_FILES: ShellFiles = {
  names: fileNames,
  read: readContent,
  write,
  remove: removeContent,
};
