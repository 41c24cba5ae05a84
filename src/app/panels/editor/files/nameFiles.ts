import { MAX_FILES, normalizeFileName } from '../../../../engine/shell/fileNames.ts';
import {
  activateFile,
  dropVerdicts,
  setFiles,
  useEditor,
  writeFile,
} from '../../../base/stores/editorStore.ts';
import { moveSources, noteRenamed } from '../../../base/stores/terminalFiles.ts';
import { noteFileWork } from '../../../base/stores/workStore.ts';
import { fileNames } from '../opening/fileContents.ts';
import { covers, foldersAbove } from './fileRows.ts';
import { closeFilesNotes } from './filesNotes.ts';
import { pathForTyped, projectFolder } from './projectFolder.ts';

/** The path that a file or a folder has got, or why the typed name cannot be used. */
export type Named =
  | { readonly path: string }
  | { readonly problem: 'empty' | 'invalid' | 'long' | 'taken' | 'notFolder' | 'full' | 'project' };

/** The longest name of a file or a folder that the usual file systems accept. */
const NAME_MAX = 255;

function checkName(typed: string, others: readonly string[]): Named {
  const parts = normalizeFileName(typed)
    .split('/')
    .map((part) => part.trim());
  const path = parts.join('/');
  if (parts.at(-1) === '') return { problem: 'empty' };
  if (parts.some((part) => /^\.{0,2}$|\p{Cc}/u.test(part))) return { problem: 'invalid' };
  if (parts.some((part) => part.length > NAME_MAX) || path.length > 4 * NAME_MAX)
    return { problem: 'long' };
  if (others.some((name) => name === path || covers(`${path}/`, name))) return { problem: 'taken' };
  if (foldersAbove(path).some((folder) => others.includes(folder.slice(0, -1))))
    return { problem: 'notFolder' };
  return { path };
}

/** Creates an empty file and puts it in front. */
export function createFile(typed: string): Named {
  const names = fileNames();
  if (names.length >= MAX_FILES) return { problem: 'full' };
  const named = checkName(pathForTyped(typed), names);
  if ('path' in named) activateFile(writeFile(named.path, ''));
  return named;
}

/** Renames or moves a file, or a folder with its files. It never replaces another. */
export function renamePath(from: string, typed: string): Named {
  const isFolder = from.endsWith('/');
  const others = fileNames().filter((name) => !covers(from, name));
  const named = checkName(isFolder ? typed.replace(/\/$/, '') : pathForTyped(typed), others);
  if ('problem' in named) return named;
  const path = isFolder ? `${named.path}/` : named.path;
  if (path === from) return { path };
  if (from === projectFolder()) return { problem: 'project' };
  const moved = (name: string): string =>
    covers(from, name) ? path + name.slice(from.length) : name;
  const { files, binaries, verdicts } = useEditor.getState();
  noteRenamed(
    fileNames()
      .filter((name) => covers(from, name))
      .map((name) => [name, moved(name)]),
  );
  // These refer to files by their old names.
  closeFilesNotes();
  dropVerdicts((id) => !verdicts[id]!.some(({ file }) => file && covers(from, file)));
  setFiles(
    files.map(({ converted, ...file }) => ({
      ...file,
      name: moved(file.name),
      ...(covers(from, file.name) && file.autoName && { autoName: undefined }),
      converted: converted && { ...converted, from: moved(converted.from) },
    })),
    new Map([...binaries].map(([name, content]) => [moved(name), content])),
  );
  moveSources(moved);
  noteFileWork();
  return { path };
}
