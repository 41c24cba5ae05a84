import { fetchLate, reportUnloaded } from '../kit/fetchLate.ts';
import { storage } from '../kit/storage.ts';
import { documentsOf, readDocuments, useDocuments } from './documents.ts';
import { FORMER_KEYS } from './formerKeys.ts';
import type { DocumentKind, SavedDocument } from './SavedDocument.ts';

let loading: Promise<void> | undefined;

async function load(): Promise<void> {
  await readDocuments();
  // Release 1.4.0 numbered the second version of a lesson's folder.
  if (documentsOf('project').some(({ key }) => /-\d+$/.test(key))) {
    const folders = await fetchLate(() => import('./projectFolders.ts')).catch(reportUnloaded);
    folders?.reportOutdated(folders.keepNewestFolders());
  }
  if (Object.values(FORMER_KEYS).every((key) => storage.read(key) === null)) return;
  const code = await fetchLate(() => import('./migrateDocuments.ts')).catch(reportUnloaded);
  await code?.migrateDocuments();
}

/** Resolves once the stored documents are listed, including those of earlier releases. */
export function loadDocuments(): Promise<void> {
  return (loading ??= load());
}

/** Loads the documents, and passes on those of a kind now and whenever any tab changes them. */
export function followDocuments(
  kind: DocumentKind,
  listener: (documents: readonly SavedDocument[]) => void,
): void {
  let known = '';
  const pass = (): void => {
    const documents = documentsOf(kind);
    const ids = documents.map(({ id }) => id).join();
    if (ids === known) return;
    known = ids;
    listener(documents);
  };
  useDocuments.subscribe(pass);
  pass();
  void loadDocuments();
}
