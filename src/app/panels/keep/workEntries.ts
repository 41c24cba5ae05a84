import { askAboutCopy } from '../../base/documents/copyStore.ts';
import { deleteDocument, documentsOf, eraseFromTrash } from '../../base/documents/documents.ts';
import { originalOf, restoreDocument } from '../../base/documents/importDocuments.ts';
import type {
  DocumentKind,
  DocumentKinds,
  Restored,
  SavedDocument,
} from '../../base/documents/SavedDocument.ts';
import { slotOf } from '../../base/documents/SavedDocument.ts';
import type { UnreadableRecord } from '../../base/kit/readRecords.ts';
import { unreadableRecords } from '../../base/kit/readRecords.ts';
import { storeUnsaved } from '../../base/kit/unsaved.ts';
import type { WorkContents } from '../../base/stores/visitStore.ts';
import { setWorkListOpen, useVisit } from '../../base/stores/visitStore.ts';
import { allDocuments, loadDocumentKinds } from './allDocuments.ts';
import { copyNumber, slideCount } from './documentDetails.ts';
import { deleteOpenWork, eraseOpenWork, goBackTo } from './leave.ts';
import type { ListedWork } from './savedWork.ts';
import {
  deleteWork,
  eraseWork,
  listDeletedWork,
  listWork,
  renameWork,
  restoreDeletedWork,
  storeAgain,
} from './savedWork.ts';

type Action = () => Promise<void>;

/** An entry of Saved work, of any kind, with the actions that it allows. */
export interface WorkEntry {
  readonly id: string;
  readonly kind: 'cluster' | 'lessonCluster' | 'unreadable' | DocumentKind;
  readonly name: string;
  /** When it was last changed, ms since the Unix epoch, or 0 if that is not known. */
  readonly at: number;
  readonly contents: WorkContents | undefined;
  readonly slides?: number | undefined;
  /** Its number among the copies of a document. */
  readonly copy?: string | undefined;
  /** The name of its learner, or '' without one, if that is not the current learner. */
  readonly owner?: string | undefined;
  /** Why the browser could not read it. */
  readonly error?: string | undefined;
  readonly openIn?: ListedWork['openIn'];
  readonly removed?: SavedDocument['removed'];
  readonly open?: Action | undefined;
  /** Asks whether it should replace the document whose id it came with. */
  readonly choose?: (() => void) | undefined;
  readonly rename?: (name: string) => Promise<void>;
  /** Moves it to the trash. Resolves to the id that it has there. */
  readonly remove?: () => Promise<string | undefined>;
  readonly restore?: () => Promise<Restored | undefined>;
  /** Deletes it permanently. */
  readonly erase?: Action;
}

function clusterEntry(work: ListedWork): WorkEntry {
  const { id, openIn, deletedAt } = work;
  const entry: WorkEntry = { ...work, kind: work.isFromLesson ? 'lessonCluster' : 'cluster' };
  if (openIn === 'otherTab') return entry;
  if (deletedAt !== undefined) {
    const removed = { at: deletedAt, reason: 'deleted' } as const;
    const erase = async (): Promise<void> => {
      // Another tab may have restored it since it was listed.
      if ((await listDeletedWork()).some((deleted) => deleted.id === id)) await eraseWork(id);
    };
    return {
      ...entry,
      removed,
      erase,
      restore: () => restoreDeletedWork(id).then(() => undefined),
    };
  }
  return {
    ...entry,
    open: openIn ? undefined : () => goBackTo(id),
    rename: (name) => renameWork(id, name),
    remove: () => (openIn ? deleteOpenWork() : deleteWork(id)).then(() => id),
    erase: () => (openIn ? eraseOpenWork(id) : eraseWork(id)),
  };
}

function documentEntry(document: SavedDocument, kinds: DocumentKinds): WorkEntry {
  const { id, kind, key, name, at, files, removed } = document;
  const { open, isOpen, putBack, remove = () => deleteDocument(kind, key) } = kinds[kind] ?? {};
  const contents = kind !== 'lecture' && files.length > 1 ? { files: files.length } : undefined;
  const erase = async (): Promise<void> => {
    await eraseFromTrash([(removed ? document : remove())?.id ?? id]);
    await storeAgain();
  };
  const restore = async (): Promise<Restored | undefined> => {
    if (!putBack) {
      restoreDocument(document);
      return undefined;
    }
    const restored = await putBack(document);
    if (restored.is === 'noRoom') return restored;
    // The trash has the only stored copy until then.
    if ((await useVisit.getState().save()) && (await storeUnsaved())) await eraseFromTrash([id]);
    return restored;
  };
  const slides = kind === 'lecture' ? slideCount(document) : undefined;
  const entry = { id, kind, name, at, contents, slides, erase };
  if (removed) return { ...entry, removed, restore };
  return {
    ...entry,
    open:
      open && !isOpen?.(document)
        ? () => open(document).then(() => setWorkListOpen(false))
        : undefined,
    copy: copyNumber(document, documentsOf(kind)),
    choose: originalOf(document) && (() => askAboutCopy(slotOf(document))),
    remove: async () => remove()?.id,
  };
}

function unreadableEntry(record: UnreadableRecord): WorkEntry {
  const { store, key, error } = record;
  const erase = store === 'visits' ? () => eraseWork(key) : record.erase;
  return {
    id: `${store}/${key}`,
    kind: 'unreadable',
    name: key,
    at: 0,
    contents: undefined,
    error,
    erase,
  };
}

/** Returns everything that the user has made: this tab's cluster first, and of each kind the newest. */
export async function listEntries(): Promise<readonly WorkEntry[]> {
  const [kinds, documents, ...clusters] = await Promise.all([
    loadDocumentKinds(),
    allDocuments(),
    listWork(),
    listDeletedWork(),
  ]);
  const ownerOf = kinds.project?.owners?.(documents);
  return [
    ...clusters.flat().map(clusterEntry),
    ...documents.toReversed().map((document) => ({
      ...documentEntry(document, kinds),
      owner: document.kind === 'project' ? ownerOf?.(document) : undefined,
    })),
    ...unreadableRecords().map(unreadableEntry),
  ];
}
