/**
 * What the user can make besides clusters, in the order of Saved work. Files and progress become
 * documents only when they are deleted or replaced.
 */
export const DOCUMENT_KINDS = [
  'project',
  'lecture',
  'course',
  'experiment',
  'draft',
  'notes',
  'file',
  'progress',
] as const;

/** One of `DOCUMENT_KINDS`. */
export type DocumentKind = (typeof DOCUMENT_KINDS)[number];

/** A part of a document. */
export interface DocumentFile {
  readonly name: string;
  readonly content: string;
}

/** Something that the user made or added. */
export interface NewDocument {
  readonly kind: DocumentKind;
  /** Identifies it within its kind. All of its versions have the same key. */
  readonly key: string;
  /** Its title in lists. */
  readonly name: string;
  readonly files: readonly DocumentFile[];
  /** The URL that it was fetched from. */
  readonly url?: string | undefined;
  /** The origin with which the user shares a course that they have edited. */
  readonly origin?: string | undefined;
}

/** Why a version is no longer current. */
export type RemovalReason = 'deleted' | 'replaced';

interface Removal {
  readonly at: number;
  readonly reason: RemovalReason;
  /** The user's own edit has replaced it, rather than another tab or another document. */
  readonly isByEdit?: boolean;
}

/** One version of a document. Times are ms since the Unix epoch. */
export interface SavedDocument extends NewDocument {
  /** Identifies the version. */
  readonly id: string;
  readonly at: number;
  /** The key that it came with, which a different document had. Is set until the user chooses between them or edits it. */
  readonly copyOf?: string | undefined;
  /** Is set while the version is in the trash. */
  readonly removed?: Removal | undefined;
}

/** Returns whether a stored value has the fields that lists of documents rely on. */
export function isSavedDocument(value: unknown): value is SavedDocument {
  const { id, key, name, at, files } = (value ?? {}) as Partial<SavedDocument>;
  return (
    [id, key, name].every((text) => typeof text === 'string') &&
    Number.isFinite(at) &&
    Array.isArray(files) &&
    files.every((file) => typeof file?.content === 'string')
  );
}

/** Returns the key under which the current version of a document is stored. */
export function slotOf({ kind, key }: Pick<NewDocument, 'kind' | 'key'>): string {
  return `${kind}/${key}`;
}

/** Returns whether `whole` has every file of `part` unchanged, so that dropping `part` loses nothing. */
export function hasAllOf(whole: NewDocument | undefined, part: NewDocument): boolean {
  const contents = new Map(whole?.files.map(({ name, content }) => [name, content]));
  return part.files.every(({ name, content }) => contents.get(name) === content);
}

/** Returns a version as the trash holds it. */
export function asRemoved(
  version: SavedDocument,
  reason: RemovalReason,
  isByEdit = false,
): SavedDocument {
  return { ...version, removed: { at: Date.now(), reason, ...(isByEdit && { isByEdit }) } };
}

/** The result of restoring a version. With `noRoom`, the editor would have too many files. */
export interface Restored {
  readonly is: 'changed' | 'unchanged' | 'noRoom';
  /** The names of the files that it replaced, which are now in the trash. */
  readonly replaced?: readonly string[] | undefined;
}

/** The keys that courses from a backup have in this browser, by their keys in the backup. */
export type CourseKeys = ReadonlyMap<string, string>;

/** What is particular to a kind. Without any of it, a kind is still listed, deleted, restored and backed up. */
interface KindActions {
  readonly open?: (document: SavedDocument) => Promise<void>;
  /** Returns whether a document is the one in use, so that opening it would do nothing. */
  readonly isOpen?: (document: SavedDocument) => boolean;
  /** Makes what refers to a document follow it to another key. Returns a function that undoes this. */
  readonly move?: (from: string, to: string) => () => void;
  /** Returns a function that names the learner of a document, unless that is the current one. */
  readonly owners?: (
    all: readonly SavedDocument[],
  ) => (document: SavedDocument) => string | undefined;
  /** This and `remove` are for kinds whose current version is stored elsewhere. */
  readonly current?: () => NewDocument | undefined;
  /** Moves the current version to the trash, and returns that entry. */
  readonly remove?: () => SavedDocument | undefined;
  /** Restores a version from the trash, for kinds that cannot list it beside the current one. */
  readonly putBack?: (document: SavedDocument) => Promise<Restored> | Restored;
  /** Adds a backup's progress together with its lessons' folders. Resolves to the number of new ones. */
  readonly addBackup?: (
    documents: readonly SavedDocument[],
    courses: CourseKeys,
  ) => Promise<number>;
}

/** The actions of the kinds that have any. */
export type DocumentKinds = Readonly<Partial<Record<DocumentKind, KindActions>>>;
