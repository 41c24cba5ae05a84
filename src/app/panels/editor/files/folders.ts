import { MAX_FILES, normalizeFileName } from '../../../../engine/shell/fileNames.ts';
import { baseName } from '../../../../engine/shell/paths.ts';
import { MANIFEST_MAX } from '../../../../clients/kubectl/manifest/manifestMax.ts';
import { byName } from './fileRows.ts';
import type { Omitted, Refused } from './filesNotes.ts';
import { BUNDLE_MAX } from '../opening/recognizeFile.ts';

/** The files of a folder or a zip that will be opened, and what will not. */
export interface Folder {
  readonly files: readonly { readonly path: string; readonly file: File }[];
  readonly omitted: readonly Omitted[];
}

/** Matches a path up to its first subfolder that is hidden or holds dependencies, except those that builds need. */
const TOOLING = /^.*?\/(?:\.(?!(?:mvn|cargo|streamlit)\/)[^/]*|node_modules)\//;

const MEDIA = /\.(?:png|jpe?g|gif|webp|bmp|psd|mp[34]|mov|webm|pdf|pptx?|docx?|hwpx?)$/i;

/** Returns whether a file is only the bookkeeping of macOS or Windows. */
export function isSideFile(path: string): boolean {
  const isNamed = ['.DS_Store', 'Thumbs.db', 'desktop.ini'].includes(baseName(path));
  return isNamed || /(?:^|\/)(?:__MACOSX\/|\._)/.test(path);
}

/**
 * Decides by names and sizes alone which entries are read. Returns undefined if they exceed a limit.
 * A few pictures may belong in a ConfigMap, but the slides of a course would fill the browser's storage.
 */
export function chooseEntries<Entry extends { readonly path: string; readonly size: number }>(
  entries: readonly Entry[],
  toolingFolders: Iterable<string>,
  mediaMax = MANIFEST_MAX,
): { readonly files: readonly Entry[]; readonly omitted: readonly Omitted[] } | undefined {
  const total = (some: readonly Entry[]): number => some.reduce((sum, { size }) => sum + size, 0);
  if (entries.length > MAX_FILES) return undefined;
  const hasMuchMedia = total(entries.filter(({ path }) => MEDIA.test(path))) > mediaMax;
  const omitted = [...new Set(toolingFolders)].map((name): Omitted => ({
    name,
    reason: 'tooling',
  }));
  const files: Entry[] = [];
  for (const entry of entries.toSorted((one, other) => byName(one.path, other.path))) {
    const { path: name, size } = entry;
    if (hasMuchMedia && MEDIA.test(name)) omitted.push({ name, reason: 'media' });
    else if (size > MANIFEST_MAX) omitted.push({ name, reason: 'tooLarge' });
    else files.push(entry);
  }
  return total(files) > BUNDLE_MAX ? undefined : { files, omitted };
}

/** Returns the refusal of a folder or a zip that exceeds a limit. */
export function pastLimits(code: 'folder' | 'zipTooLarge', name: string): Refused {
  return { code, params: { name, most: MAX_FILES, size: BUNDLE_MAX / 1e6 } };
}

const listed = (path: string, file: File) => ({
  path: normalizeFileName(path),
  file,
  size: file.size,
});

/** Lists a dropped folder. It stops as soon as it has seen too many files. */
export async function droppedFolder(folder: FileSystemEntry): Promise<Folder | Refused> {
  const folders = [folder];
  const entries: FileSystemFileEntry[] = [];
  const tooling: string[] = [];
  for (const directory of folders) {
    const reader = (directory as FileSystemDirectoryEntry).createReader();
    const readBatch = () =>
      new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    for (let batch = await readBatch(); batch.length > 0; batch = await readBatch()) {
      for (const entry of batch) {
        if (entry.isFile) {
          if (!isSideFile(entry.fullPath)) entries.push(entry as FileSystemFileEntry);
        } else if (TOOLING.test(`/${entry.name}/`)) tooling.push(`${entry.fullPath.slice(1)}/`);
        else folders.push(entry);
      }
      // Links can make a circle of folders that has no file.
      if (entries.length > MAX_FILES || folders.length > 5 * MAX_FILES)
        return pastLimits('folder', folder.name);
    }
  }
  const unreadable: Omitted[] = [];
  const files = entries.map(async (entry) => {
    const name = entry.fullPath.slice(1);
    try {
      return [listed(name, await new Promise((resolve, reject) => entry.file(resolve, reject)))];
    } catch {
      unreadable.push({ name, reason: 'unreadable' });
      return [];
    }
  });
  const chosen = chooseEntries((await Promise.all(files)).flat(), tooling);
  if (!chosen) return pastLimits('folder', folder.name);
  return { files: chosen.files, omitted: [...chosen.omitted, ...unreadable] };
}

/** Returns the folder of the files from a folder dialog. */
export function chosenFolder(name: string, chosen: readonly File[]): Folder | Refused {
  const tooling = chosen.flatMap(({ webkitRelativePath: path }) => TOOLING.exec(path)?.[0] ?? []);
  const files = chosen.filter(
    ({ webkitRelativePath: path }) => !isSideFile(path) && !TOOLING.test(path),
  );
  // Asking for the size of a file takes the browser to the disk.
  if (files.length > MAX_FILES) return pastLimits('folder', name);
  const entries = files.map((file) => listed(file.webkitRelativePath, file));
  return chooseEntries(entries, tooling) ?? pastLimits('folder', name);
}
