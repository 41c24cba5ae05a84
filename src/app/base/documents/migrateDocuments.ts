import * as v from 'valibot';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { readCourse } from '../../../course/lessons/readLesson.ts';
import { hashHex, hashString } from '../../../engine/sim/hash.ts';
import { plainTitle } from '../kit/plainTitle.ts';
import { reportStorage, storage } from '../kit/storage.ts';
import { hasOtherTabs } from '../kit/claim.ts';
import {
  documentsOf,
  findDocument,
  nextWrite,
  readDocuments,
  storeDocuments,
} from './documents.ts';
import { FORMER_KEYS } from './formerKeys.ts';
import { importDocument, updateDocument } from './importDocuments.ts';
import {
  contentOf,
  courseDocument,
  draftDocument,
  lectureDocument,
  notesDocument,
  RECORDING_FILE,
} from './kinds.ts';
import type { NewDocument, SavedDocument } from './SavedDocument.ts';
import { hasAllOf, slotOf } from './SavedDocument.ts';

const json = <Schema extends v.GenericSchema>(schema: Schema) =>
  v.pipe(v.string(), v.parseJson(), schema);

const LECTURES = json(v.array(v.string()));
const RECORDING = json(v.object({ id: v.string(), title: v.string() }));
const COURSES = json(
  v.array(v.object({ folder: v.record(v.string(), v.string()), url: v.optional(v.string()) })),
);

/** Converts the value of a key, given the documents of the keys before it. Throws if it is corrupted. */
type Convert = (text: string, found: ReadonlyMap<string, NewDocument>) => readonly NewDocument[];

/** A lecture or a lesson that is not valid becomes a draft, so that the user can fix it. */
const CONVERSIONS: Readonly<Record<string, Convert>> = {
  [FORMER_KEYS.lectures]: (text) =>
    v.parse(LECTURES, text).map((source, index) => {
      const read = readLecture(source);
      if ('problems' in read) return draftDocument(`lecture-${index}`, source);
      return lectureDocument({ key: read.value.id, name: plainTitle(read.value.title) }, source);
    }),
  [FORMER_KEYS.recording]: (text, found) => {
    const { id: key, title: name } = v.parse(RECORDING, text);
    const source = contentOf(found.get(slotOf({ kind: 'lecture', key })));
    return [lectureDocument({ key, name }, source, text)];
  },
  [FORMER_KEYS.courses]: (text) =>
    v.parse(COURSES, text).flatMap(({ folder, url }, index) => {
      const read = readCourse(folder);
      return 'problems' in read
        ? Object.entries(folder).map(([file, source]) => draftDocument(`${index}/${file}`, source))
        : courseDocument({ key: read.value.id, name: plainTitle(read.value.title), url }, folder);
    }),
  [FORMER_KEYS.draft]: (text) => [draftDocument('migrated', text)],
  [FORMER_KEYS.notes]: (text) => (text === '' ? [] : [notesDocument(text)]),
};

function reportOnce(key: string): void {
  const marker = `${key}.reported`;
  if (storage.read(marker) !== null) return;
  reportStorage('damaged');
  storage.write(marker, '1');
}

interface ConvertedKey {
  readonly key: string;
  readonly text: string;
  readonly documents: readonly NewDocument[];
}

/** Has the hash of a value that was moved, but has to stay for now. */
const markerOf = (key: string): string => `${key}.moved`;

const fingerprint = (text: string): string => hashHex(hashString(text));

/** Names the version that the recording became, for as long as a tab of 1.1.0 may add slides to it. */
const VERSION_MARKER = `${FORMER_KEYS.recording}.version`;

const versionName = ({ key }: NewDocument, { id }: SavedDocument): string => `${key}/${id}`;

/** A recording updates its earlier import, unless the user has edited that, which changes its id. */
function importFormer(document: NewDocument): SavedDocument {
  if (contentOf(document, RECORDING_FILE) === undefined) return importDocument(document);
  const marked = storage.read(VERSION_MARKER);
  const earlier = documentsOf('lecture').find((one) => versionName(document, one) === marked);
  return earlier ? updateDocument(earlier, document) : importDocument(document);
}

async function retire(
  { key, text, documents }: ConvertedKey,
  listed: ReadonlyMap<string, SavedDocument>,
): Promise<void> {
  // An open tab of 1.1.0 would empty its slide strip as soon as this key is removed.
  const isWatched = key === FORMER_KEYS.recording && (await hasOtherTabs());
  if (isWatched)
    for (const one of documents)
      storage.write(VERSION_MARKER, versionName(one, listed.get(slotOf(one))!));
  else if (key === FORMER_KEYS.recording) storage.remove(VERSION_MARKER);
  // A tab with the earlier release may have written to the key in the meantime.
  if (storage.read(key) !== text) return;
  if (isWatched) storage.write(markerOf(key), fingerprint(text));
  else for (const name of [key, markerOf(key)]) storage.remove(name);
}

/** Removes the keys whose documents are all in the database, or were since edited or deleted. */
async function removeKeys(
  converted: readonly ConvertedKey[],
  found: ReadonlyMap<string, NewDocument>,
  listed: ReadonlyMap<string, SavedDocument>,
): Promise<void> {
  const changed = new Set(
    [...listed.values()].filter((one) => !hasAllOf(findDocument(one.kind, one.key), one)),
  );
  const stored = await readDocuments();
  if (!stored) return;
  const isStored = (document: NewDocument): boolean => {
    const own = listed.get(slotOf(document))!;
    const isKept = changed.has(own) || hasAllOf(stored.get(slotOf(own)), own);
    return isKept && hasAllOf(found.get(slotOf(document)), document);
  };
  for (const one of converted) if (one.documents.every(isStored)) await retire(one, listed);
}

/**
 * Moves the documents of earlier releases out of `localStorage`. A key is removed only after all of
 * its documents have been read back from the database; a corrupted one is left as it is.
 */
export async function migrateDocuments(): Promise<void> {
  const found = new Map<string, NewDocument>();
  const converted = Object.entries(CONVERSIONS).flatMap(([key, convert]) => {
    const text = storage.read(key);
    if (text === null) return [];
    if (storage.read(markerOf(key)) === fingerprint(text)) return { key, text, documents: [] };
    try {
      const documents = convert(text, found);
      for (const document of documents) found.set(slotOf(document), document);
      return { key, text, documents };
    } catch {
      reportOnce(key);
      return [];
    }
  });
  const listed = new Map([...found].map(([slot, document]) => [slot, importFormer(document)]));
  if (await storeDocuments()) await removeKeys(converted, found, listed);
  // The user may free up space and keep working. The next load must not import over those edits.
  else void nextWrite().then(() => removeKeys(converted, found, listed));
}
