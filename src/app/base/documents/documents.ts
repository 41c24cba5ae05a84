import { create } from 'zustand';
import { newId } from '../kit/newId.ts';
import { askForPersistence, reportReadError, reportWriteError } from '../kit/storage.ts';
import { markSaved, markSaving, markUnsaved } from '../kit/unsaved.ts';
import { DocumentTable } from './DocumentTable.ts';
import type {
  DocumentFile,
  DocumentKind,
  NewDocument,
  RemovalReason,
  SavedDocument,
} from './SavedDocument.ts';
import { asRemoved, hasAllOf, slotOf } from './SavedDocument.ts';

const table = new DocumentTable();

/** The current version of every document, oldest first. It also changes whenever the trash does. */
export const useDocuments = create<readonly SavedDocument[]>(() => []);

const otherTabs = new BroadcastChannel('kubarium.documents');
otherTabs.addEventListener('message', () => void readDocuments());

const show = (): void => useDocuments.setState(table.current(), true);

/** Reads the database again. Returns what it has by slot, or undefined if it cannot be read. */
export async function readDocuments(): Promise<ReadonlyMap<string, SavedDocument> | undefined> {
  const stored = await table.read().catch(reportReadError);
  show();
  return stored;
}

const waitingForWrite: (() => void)[] = [];

/** Resolves when the browser next takes this tab's changes. */
export function nextWrite(): Promise<void> {
  return new Promise((resolve) => void waitingForWrite.push(resolve));
}

/** An import can be repeated from its file or link, so it alone is no reason to stay on the page. */
let hasOwnChanges = false;

/** Stores this tab's changes. Resolves to whether the browser took them. */
export async function storeDocuments(): Promise<boolean> {
  if (!table.hasChanges) {
    markSaved('documents');
    return true;
  }
  try {
    await table.write();
  } catch (error) {
    markUnsaved('documents', storeDocuments, () => hasOwnChanges);
    reportWriteError(error);
    return false;
  }
  if (!table.hasChanges) markSaved('documents');
  for (const resolve of waitingForWrite.splice(0)) resolve();
  otherTabs.postMessage('changed');
  return true;
}

function changed(): void {
  markSaving('documents', storeDocuments, () => hasOwnChanges);
  void storeDocuments();
  show();
}

/**
 * Returns the time of a change that is made now. It follows that of every version, even if two saves
 * share a millisecond, the clock was set back, or a backup came from a computer whose clock is ahead.
 */
export function timeOfChange(): number {
  return Math.max(Date.now(), (useDocuments.getState().at(-1)?.at ?? 0) + 1);
}

/** Returns a document as a version that is newer than all others. */
export function newVersion(document: NewDocument): SavedDocument {
  return { ...document, id: newId(), at: timeOfChange(), removed: undefined };
}

/** Returns the current documents of a kind, oldest first. */
export function documentsOf(kind: DocumentKind): readonly SavedDocument[] {
  return useDocuments.getState().filter((document) => document.kind === kind);
}

/** Returns the current version of a document. */
export function findDocument(kind: DocumentKind, key: string): SavedDocument | undefined {
  return documentsOf(kind).find((document) => document.key === key);
}

/** An edit keeps the fields that a later release has added. */
function editedVersion(document: NewDocument): SavedDocument {
  const before = findDocument(document.kind, document.key);
  const { url: _url, copyOf: _copyOf, ...kept }: Partial<SavedDocument> = before ?? {};
  return newVersion({ ...kept, ...document });
}

/** Saves the user's edit. A version that another tab has saved in the meantime goes to the trash. */
export function saveDocument(document: NewDocument): void {
  void askForPersistence();
  hasOwnChanges = true;
  table.setCurrent(slotOf(document), editedVersion(document));
  changed();
}

/** Lists a version under a new id, and returns it. A different version with its key goes to the trash. */
export function setCurrent(given: SavedDocument, isByEdit = false): SavedDocument {
  const version = { ...given, id: newId() };
  const before = findDocument(version.kind, version.key);
  if (before && !hasAllOf(version, before))
    table.setTrashed(before.id, asRemoved(before, 'replaced', isByEdit));
  table.setCurrent(slotOf(version), version);
  changed();
  return version;
}

/** Drops a document without a copy in the trash, because it is about to be listed under another key. */
export function clearCurrent(document: SavedDocument): void {
  table.setCurrent(slotOf(document), undefined);
  changed();
}

/** Saves an edit of the user that discards something. The version before it goes to the trash. */
export function replaceDocument(document: NewDocument): void {
  hasOwnChanges = true;
  setCurrent(editedVersion(document), true);
}

/** Adds a removed version to the trash, and returns it. */
export function putInTrash(version: SavedDocument): SavedDocument {
  hasOwnChanges = true;
  table.setTrashed(version.id, version);
  changed();
  return version;
}

/** Moves a document to the trash. Returns what `restoreDocument` needs to undo that. */
export function deleteDocument(kind: DocumentKind, key: string): SavedDocument | undefined {
  const version = findDocument(kind, key);
  if (!version) return undefined;
  table.setCurrent(slotOf(version), undefined);
  return putInTrash(asRemoved(version, 'deleted'));
}

/** Puts files that live elsewhere in the trash, as one entry, before they are deleted or replaced. */
export function keepInTrash(
  { kind, name, files }: { kind: DocumentKind; name: string; files: readonly DocumentFile[] },
  reason: RemovalReason,
): SavedDocument {
  return putInTrash(asRemoved(newVersion({ kind, key: name, name, files }), reason));
}

/** Returns the deleted and replaced versions, the latest removal first. */
export async function listTrash(
  onFailure: (error: unknown) => void = reportReadError,
): Promise<readonly SavedDocument[]> {
  return (await table.readTrash(onFailure)).sort((x, y) => y.removed!.at - x.removed!.at);
}

/** Drops a version from the trash, because it is about to be listed. One transaction stores both changes. */
export function takeFromTrash({ id }: SavedDocument): void {
  table.setTrashed(id, undefined);
  changed();
}

/** Removes entries from the trash for good. */
export async function eraseFromTrash(ids: readonly string[]): Promise<void> {
  await table.erase(ids).catch(reportWriteError);
  otherTabs.postMessage('changed');
  show();
}
