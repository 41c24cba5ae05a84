import { baseName } from '../../../../engine/shell/paths.ts';
import { STUDENTS_MAX } from '../../../../lessons/class/Student.ts';

/** Files and subfolders that a folder may contain. */
export const ENTRIES_MAX = 100;

/** The same for the folder of a class, in which each student may have a subfolder with several files. */
export const CLASS_ENTRIES_MAX = 10 * STUDENTS_MAX;

/** A dropped or chosen folder. Its files are read only when they are needed. */
export interface Folder {
  readonly name: string;
  /** The number of its files and subfolders. */
  readonly entries: number;
  readonly files: readonly { readonly path: string; readonly read: () => Promise<File> }[];
}

/** Returns whether a file is only the bookkeeping of macOS. */
export function isSideFile(path: string): boolean {
  return baseName(path) === '.DS_Store' || /(?:^|\/)(?:__MACOSX\/|\._)/.test(path);
}

function fileOf(entry: FileSystemEntry): Promise<File> {
  return new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
}

/** Lists a dropped folder without its hidden subfolders. It stops after more than `CLASS_ENTRIES_MAX` entries. */
export async function droppedFolder(folder: FileSystemEntry): Promise<Folder> {
  const entries = [folder];
  for (const entry of entries) {
    if (!entry.isDirectory) continue;
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    for (let more = true; more && entries.length - 1 <= CLASS_ENTRIES_MAX;) {
      const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
        reader.readEntries(resolve, reject),
      );
      entries.push(...batch.filter(({ isFile, name }) => isFile || !name.startsWith('.')));
      more = batch.length > 0;
    }
  }
  const files = entries
    .filter((entry) => entry.isFile && !isSideFile(entry.fullPath))
    .map((entry) => ({ path: entry.fullPath.slice(1), read: () => fileOf(entry) }));
  return { name: folder.name, entries: entries.length - 1, files };
}

/** Returns the folder of the files from a folder dialog, without its hidden subfolders. */
export function chosenFolder(chosen: readonly File[]): Folder {
  const files = chosen
    .map((file) => ({ path: file.webkitRelativePath, read: async () => file }))
    .filter(({ path }) => !isSideFile(path) && !/\/\.[^/]*\//.test(path));
  const [name = ''] = chosen[0]?.webkitRelativePath.split('/') ?? [];
  return { name, entries: files.length, files };
}
