import { MAX_FILES, normalizeFileName } from '../../../engine/shell/fileNames.ts';
import { HELM_REPOSITORIES_FILE } from '../../../clients/terminal/helmRepositoriesFile.ts';
import type { ShellFiles } from '../../../clients/terminal/HomeFiles.ts';
import { activateFile, setFiles, useEditor } from '../../base/stores/editorStore.ts';
import { isUsersChange } from '../../base/stores/workStore.ts';
import {
  fileNames,
  readContent,
  removeContent,
  writeContent,
} from '../editor/opening/fileContents.ts';
import { keepCopy } from '../editor/files/deletedFiles.ts';

/** What the shell has done since it last waited. The files of one `rm -r` are restored together. */
interface Changes {
  readonly written: Set<string>;
  readonly removed: [string, string][];
  /** The editor before them, if they are the user's. */
  readonly before: ReturnType<typeof useEditor.getState> | undefined;
}

let recent: Changes | undefined;

function keepRemoved({ written, removed }: Changes): void {
  // `mv` writes the new file and removes the old one, which deletes nothing.
  const moved = new Set(removed.length > 0 ? [...written].map(readContent) : []);
  keepCopy(
    removed.filter(([, content]) => !moved.has(content)),
    'deleted',
  );
}

/** A command that fills a folder, such as `helm create`, leaves the tabs as they were. */
function keepTabs({ written, before }: Changes): void {
  if (!before || [...written].filter((name) => name.includes('/')).length < 2) return;
  const tabs = new Set(before.files.filter(({ isClosed }) => !isClosed).map(({ id }) => id));
  activateFile(before.active);
  const { files } = useEditor.getState();
  setFiles(
    files.map((f) => (written.has(f.name) && !tabs.has(f.id) ? { ...f, isClosed: true } : f)),
  );
}

function finishChanges(): void {
  const changes = recent!;
  recent = undefined;
  keepRemoved(changes);
  keepTabs(changes);
}

function recentChanges(): Changes {
  if (!recent) queueMicrotask(finishChanges);
  const before = isUsersChange() ? useEditor.getState() : undefined;
  return (recent ??= { written: new Set(), removed: [], before });
}

/** What lessons and links have last written, by name. */
const provided = new Map<string, string>();

/** Keeps the user's version of a file that a lesson or a link is about to overwrite. */
function keepFromScript(name: string, content: string): void {
  const old = readContent(name) ?? '';
  if (old !== content && old !== provided.get(name)) keepCopy([[name, old]], 'replaced');
  provided.set(name, content);
}

/** What the user's commands have last written, by name. */
const lastWritten = new Map<string, string>();

/** Keeps a typed or opened text that a command overwrites. A loop's own output would flood the trash. */
function keepFromCommand(name: string, content: string): void {
  const old = readContent(name) ?? '';
  const isOutput = old === '' || old === lastWritten.get(name) || old === provided.get(name);
  if (!isOutput && content.startsWith(old)) return;
  if (!isOutput) keepCopy([[name, old]], 'replaced');
  lastWritten.set(name, content);
}

function write(name: string, content: string): void {
  if (readContent(name) === undefined && fileNames().length >= MAX_FILES)
    throw new Error(`the editor holds at most ${MAX_FILES} files; /tmp has room for more`);
  if (isUsersChange()) keepFromCommand(name, content);
  else keepFromScript(name, content);
  recentChanges().written.add(name);
  const id = writeContent(name, content);
  if (/\.ya?ml$/.test(name) && name !== HELM_REPOSITORIES_FILE && id !== undefined)
    activateFile(id);
}

function remove(name: string): void {
  const content = readContent(name);
  if (content === undefined) return;
  recentChanges().removed.push([name, content]);
  removeContent(name);
}

/** The editor's files, as the terminal's home directory. */
export const EDITOR_FILES: ShellFiles = {
  normalize: normalizeFileName,
  names: fileNames,
  read: readContent,
  // A browser does not reveal permissions. Files that the terminal writes keep their own.
  modeOf: (name) =>
    ['#!', '\u007FELF'].some((start) => readContent(name)?.startsWith(start)) ? 0o755 : undefined,
  write,
  remove,
};
