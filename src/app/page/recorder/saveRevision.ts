import {
  eraseFromTrash,
  listTrash,
  replaceDocument,
  storeDocuments,
} from '../../base/documents/documents.ts';
import type { NewDocument } from '../../base/documents/SavedDocument.ts';
import { slotOf } from '../../base/documents/SavedDocument.ts';

/** Each version in the trash is a whole lecture with its thumbnails, which can take megabytes. */
const VERSIONS_MAX = 10;

async function eraseOldVersions(slot: string): Promise<void> {
  if (!(await storeDocuments())) return;
  const old = (await listTrash())
    .filter((version) => slotOf(version) === slot && version.removed?.isByEdit)
    .slice(VERSIONS_MAX);
  if (old.length > 0) await eraseFromTrash(old.map(({ id }) => id));
}

/** Saves a lecture after a deletion or a retake. The trash keeps the versions before the latest of these. */
export function saveRevision(document: NewDocument): void {
  replaceDocument(document);
  void eraseOldVersions(slotOf(document));
}
