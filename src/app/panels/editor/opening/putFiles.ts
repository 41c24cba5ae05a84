import { MAX_FILES } from '../../../../engine/shell/fileNames.ts';
import type { RemovalReason } from '../../../base/documents/SavedDocument.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import {
  activateFile,
  activateFileNamed,
  activeFile,
  markConverted,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { noteFileWork } from '../../../base/stores/workStore.ts';
import { isInProject, pathForNew, projectFolder } from '../files/projectFolder.ts';
import {
  allContents,
  changeContents,
  editorText,
  fileNames,
  isUneditedExample,
  writeContent,
} from './fileContents.ts';
import {
  folderPrefix,
  isComposeFile,
  isKustomization,
  isManifest,
} from '../../../../clients/kubectl/manifest/isManifest.ts';
import { forgetCopy, keepCopy } from '../files/deletedFiles.ts';
import { covers } from '../files/fileRows.ts';
import type { Opened } from '../files/filesNotes.ts';
import { closeFilesNotes, setFilesNotes, showRefused } from '../files/filesNotes.ts';

type Changes = ReadonlyMap<string, string | undefined>;

// A lesson exchanges the editor's files, so Undo would change the wrong ones.
useEditor.subscribe((now, was) => !now.aside !== !was.aside && closeFilesNotes());

/** Makes the changes and keeps what they replace. Returns how to take them back. */
function changeUndoably(changes: Changes, reason: RemovalReason): () => void {
  const { files } = useEditor.getState();
  const front = activeFile(useEditor.getState()).name;
  const before = allContents();
  const copy = keepCopy(
    [...before].filter(([name]) => changes.has(name)),
    reason,
  );
  changeContents(changes);
  return () => {
    const now = allContents();
    const isEdited = (name: string): boolean => now.get(name) !== changes.get(name);
    // What the user has typed since then is not lost: a new file stays, and of another a copy is kept.
    const names = [...changes.keys()].filter((name) => before.has(name) || !isEdited(name));
    const replaced = names.filter((name) => isEdited(name) && now.has(name));
    keepCopy(
      replaced.map((name) => [name, now.get(name)!]),
      'replaced',
    );
    changeContents(new Map(names.map((name) => [name, before.get(name)])));
    for (const { name, converted } of files.filter((file) => file.converted)) {
      const back = useEditor.getState().files.find((file) => file.name === name);
      if (back && changes.has(name)) markConverted(back.id, converted);
    }
    void forgetCopy(copy);
    activateFileNamed(front);
    const opened = replaced.length > 0 ? { count: 0, canApply: false, replaced } : undefined;
    setFilesNotes({ opened, refused: undefined, omitted: undefined });
  };
}

/** Moves a file, or a folder whose path ends with a slash, to the trash. Returns how to undo that. */
export function deletePath(path: string): () => void {
  const names = fileNames().filter((name) => covers(path, name));
  closeFilesNotes();
  noteFileWork();
  const changes = new Map<string, string | undefined>(names.map((name) => [name, undefined]));
  // A writing lesson always has a file to write in.
  if (
    projectFolder() &&
    fileNames()
      .filter(isInProject)
      .every((name) => changes.has(name))
  )
    changes.set(pathForNew('new.yaml'), '');
  return changeUndoably(changes, 'deleted');
}

/** Puts a file in front, or says why the editor cannot show it. */
export function showFile(name: string): void {
  const content = useEditor.getState().binaries.get(name);
  if (content !== undefined) {
    const decoded = editorText(name, content);
    if ('refused' in decoded)
      return showRefused([{ code: decoded.refused, params: { name, line: decoded.line } }]);
    // It was refused under another name, or by an earlier release.
    writeContent(name, content);
  }
  activateFileNamed(name);
}

/** Puts the file in front with which the user will probably go on. */
function showMainFile(files: readonly EditorFile[]): void {
  const depth = ({ name }: { name: string }): number => folderPrefix(name).split('/').length;
  const kustomization = files
    .filter(({ name }) => isKustomization(name) && !/(?:^|\/)(?:bases?|components)\//.test(name))
    .toSorted((one, other) => depth(one) - depth(other) || (one.name < other.name ? -1 : 1))[0];
  const main = kustomization ?? files.find(isManifest) ?? files.find(isComposeFile) ?? files.at(-1);
  if (main) activateFile(main.id);
}

/** Returns the names of the files that give way when the editor is full: the examples and the blank file. */
function dispensable(contents: ReadonlyMap<string, string>): readonly string[] {
  return [...contents]
    .filter(([name, text]) => isUneditedExample(name, text) || (name === 'new.yaml' && text === ''))
    .map(([name]) => name);
}

/** Returns whether the editor has room for files with these names beside the user's own. */
export function hasRoomFor(names: Iterable<string>): boolean {
  const contents = allContents();
  const spare = dispensable(contents);
  const own = [...contents.keys()].filter((name) => !spare.includes(name));
  return new Set([...own, ...names]).size <= MAX_FILES;
}

/**
 * Puts contents into the editor by name. Different files that had these names can be restored. Returns
 * the note with one Undo for all of them, or undefined for a single file that replaced nothing.
 */
export function putFiles(contents: ReadonlyMap<string, string>): Opened | undefined {
  const before = allContents();
  const changes = new Map<string, string | undefined>(
    [...contents].filter(([name, content]) => before.get(name) !== content),
  );
  const replaced = [...changes.keys()].filter((name) => before.has(name));
  if (before.size + changes.size - replaced.length > MAX_FILES)
    for (const name of dispensable(before)) if (!contents.has(name)) changes.set(name, undefined);
  const undo = changes.size > 0 && changeUndoably(changes, 'replaced');
  const named = new Map(useEditor.getState().files.map((file) => [file.name, file]));
  const files = [...contents.keys()].flatMap((name) => named.get(name) ?? []);
  showMainFile(files);
  if (contents.size < 2 && replaced.length === 0) return undefined;
  return {
    count: contents.size,
    canApply:
      contents.size > 1 && files.some((file) => isManifest(file) || isKustomization(file.name)),
    replaced,
    ...(undo && { undo }),
  };
}
