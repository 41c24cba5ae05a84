import { MAX_FILES } from '../../../../engine/shell/fileNames.ts';
import type { SavedDocument } from '../../../base/documents/SavedDocument.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { FIRST_FILES, isExample } from '../../../base/stores/editorStore.ts';
import { workOf } from '../visitRows.ts';
import type { BackupEntry, VisitEntry } from './BackupEntry.ts';

/** The examples of a first visit do not count, so that a full folder fits beside them. */
function counted(files: readonly EditorFile[]): number {
  return files.length - Math.min(files.filter(isExample).length, FIRST_FILES.length);
}

/** Returns whether an entry has more files than can be opened together. */
export function hasTooManyFiles(entry: BackupEntry): boolean {
  if (entry.is === 'document') return entry.document.files.length > MAX_FILES;
  const { files = [], aside = [], binaries = [] } = entry.files ?? {};
  return Math.max(counted(files), counted(aside)) + binaries.length > MAX_FILES;
}

function inParts<T>(all: readonly T[]): readonly (readonly T[])[] {
  const length = Math.ceil(all.length / MAX_FILES);
  return Array.from({ length }, (_, part) => all.slice(part * MAX_FILES, (part + 1) * MAX_FILES));
}

function splitDocument(whole: SavedDocument): readonly BackupEntry[] {
  return inParts(whole.files).map((files, part) => {
    const suffix = part === 0 ? '' : ` (${part + 1})`;
    const document = { ...whole, key: whole.key + suffix, name: whole.name + suffix, files };
    return { is: 'document', document };
  });
}

function splitVisit(whole: VisitEntry): readonly BackupEntry[] {
  const { files, aside = [], binaries, ...rest } = whole.files!;
  const work = workOf(whole.row);
  // Every part keeps the sources, so that sharing withholds the copy of a file such as `.env`.
  const origins = rest.terminal?.sources && { terminal: { sources: rest.terminal.sources } };
  return inParts([...aside, ...files, ...binaries]).map((some, part) => {
    const texts = some.filter((file) => 'id' in file);
    const own = {
      files: texts.length > 0 ? texts : FIRST_FILES,
      binaries: some.filter((file): file is (typeof binaries)[0] => !('id' in file)),
    };
    const name = `${work.name || (whole.row.summary ?? '')} (${part + 1})`;
    const row = { ...whole.row, contents: { files: some.length } };
    const active = own.files[0]!.id;
    if (part === 0) return { ...whole, row, files: { ...rest, ...own, active } };
    const more = { id: `${row.id}/${part + 1}`, work: { ...work, name, clusters: {} } };
    return { is: 'visit', row: { ...row, ...more }, files: { ...origins, ...own, active } };
  });
}

/** Splits an entry with too many files, which several imports or the terminal can add up to. */
export function withinFileLimit(entry: BackupEntry): readonly BackupEntry[] {
  if (!hasTooManyFiles(entry)) return [entry];
  return entry.is === 'document' ? splitDocument(entry.document) : splitVisit(entry);
}
