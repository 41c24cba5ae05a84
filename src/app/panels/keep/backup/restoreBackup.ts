import { storeDocuments } from '../../../base/documents/documents.ts';
import { mergeDocuments } from '../../../base/documents/importDocuments.ts';
import { loadDocuments } from '../../../base/documents/loadDocuments.ts';
import type { SavedDocument } from '../../../base/documents/SavedDocument.ts';
import { askForPersistence } from '../../../base/kit/storage.ts';
import { translate } from '../../../base/kit/translate.ts';
import { session } from '../../../base/session/session.ts';
import { loadDocumentKinds } from '../allDocuments.ts';
import { OpenVisit } from '../OpenVisit.ts';
import type { FilesRow, VisitRow } from '../PageStore.ts';
import { restoreDeletedWork } from '../savedWork.ts';
import { workOf } from '../visitRows.ts';
import type { VisitEntry } from './BackupEntry.ts';
import { BackupError, readBackup } from './backupFile.ts';

function comparable({ files = [], aside = [], binaries }: Partial<FilesRow> = {}): string {
  const texts = [...files, ...aside].map(({ name, text, content = text }) => [name, content]);
  return JSON.stringify([...texts, ...(binaries ?? [])]);
}

/** Renames a visit, to tell it apart from the version that the browser already has. */
function markedAsBackup(row: VisitRow): VisitRow {
  const work = workOf(row);
  const name = work.name || row.summary || translate('frame:untitledWork');
  return { ...row, work: { ...work, name: translate('keep:backup.copyName', { name }) } };
}

/** Returns whether a stored visit has these files. One that cannot be read is what a backup is for. */
async function isIntactCopy({ id }: VisitRow, files: FilesRow | undefined): Promise<boolean> {
  try {
    await session.order({ ask: 'storedCommands', visit: id });
    return comparable(await OpenVisit.current!.store.files(id)) === comparable(files);
  } catch {
    return false;
  }
}

/** Adds a visit beside any different version of it. Returns false if the browser already has it. */
async function restoreVisit({ row, files: listed, clusters }: VisitEntry): Promise<boolean> {
  const { store, id: open } = OpenVisit.current!;
  const files = listed && { ...listed, binaries: new Map(listed.binaries) };
  const rows = await store.visits();
  for (const known of rows) {
    if (!known.touched || workOf(known).at !== workOf(row).at) continue;
    if (known.id.split('+')[0] !== row.id.split('+')[0]) continue;
    if (!(await isIntactCopy(known, files))) continue;
    const isMissed = known.deletedAt !== undefined && row.deletedAt === undefined;
    if (isMissed) await restoreDeletedWork(known.id);
    return isMissed;
  }
  const taken = new Set([open, ...rows.map(({ id }) => id)]);
  let { id } = row;
  for (let number = 2; taken.has(id) || store.isUnreadable(id); number++)
    id = `${row.id}+${number}`;
  if (clusters) await session.order({ ask: 'importVisit', visit: id, clusters });
  await store
    .write([[id === row.id ? row : { ...markedAsBackup(row), id }, files]])
    .catch(async (error: unknown) => {
      await session.order({ ask: 'forget', visits: [id] });
      throw error;
    });
  return true;
}

async function restoreDocuments(documents: readonly SavedDocument[]): Promise<number> {
  const [kinds] = await Promise.all([loadDocumentKinds(), loadDocuments()]);
  const learners = documents.filter(
    ({ kind, removed }) => !removed && (kind === 'progress' || kind === 'project'),
  );
  const merged = await mergeDocuments(documents.filter((one) => !learners.includes(one)));
  const courses = new Map(
    merged.moved.flatMap(([{ kind, key }, here]) => (kind === 'course' ? [[key, here]] : [])),
  );
  const added = merged.added + ((await kinds.progress?.addBackup?.(learners, courses)) ?? 0);
  if (!(await storeDocuments())) throw new BackupError('noStorage');
  return added;
}

/**
 * Adds what a backup has and this browser lacks, and returns the number of those entries. Nothing
 * is overwritten, and an invalid file changes nothing.
 */
export async function restoreBackup(file: Blob): Promise<number> {
  const entries = await readBackup(file);
  const visits = entries.filter((entry) => entry.is === 'visit');
  if (visits.length > 0 && !(await OpenVisit.current?.save())) throw new BackupError('noStorage');
  void askForPersistence();
  let added = await restoreDocuments(
    entries.flatMap((e) => (e.is === 'document' ? e.document : [])),
  );
  for (const visit of visits) {
    const isAdded = await restoreVisit(visit).catch(() => {
      throw new BackupError('noStorage');
    });
    if (isAdded) added++;
  }
  return added;
}
