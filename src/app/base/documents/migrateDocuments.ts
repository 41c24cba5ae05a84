import * as v from 'valibot';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { readCourse } from '../../../course/lessons/readLesson.ts';
import { hashHex, hashString } from '../../../engine/sim/hash.ts';
import { plainTitle } from '../kit/plainTitle.ts';
import { reportStorage, storage } from '../kit/storage.ts';
import { findDocument, nextWrite, readDocuments, storeDocuments } from './documents.ts';
import { FORMER_KEYS } from './formerKeys.ts';
import { importDocument } from './importDocuments.ts';
import {
  contentOf,
  courseDocument,
  draftDocument,
  lectureDocument,
  notesDocument,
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

/** Releases 1.2 to 1.5 could move a value and leave its key. The user may have deleted its documents since. */
function wasMoved(key: string, text: string): boolean {
  return storage.read(`${key}.moved`) === hashHex(hashString(text));
}

function removeKey({ key, text }: ConvertedKey): void {
  // A value that was written in the meantime has not been moved.
  if (storage.read(key) !== text) return;
  for (const name of [key, `${key}.moved`, `${key}.version`]) storage.remove(name);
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
  for (const one of converted) if (one.documents.every(isStored)) removeKey(one);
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
    if (wasMoved(key, text)) return { key, text, documents: [] };
    try {
      const documents = convert(text, found);
      for (const document of documents) found.set(slotOf(document), document);
      return { key, text, documents };
    } catch {
      reportOnce(key);
      return [];
    }
  });
  const listed = new Map([...found].map(([slot, document]) => [slot, importDocument(document)]));
  if (await storeDocuments()) await removeKeys(converted, found, listed);
  // The user may free up space and keep working. The next load must not import over those edits.
  else void nextWrite().then(() => removeKeys(converted, found, listed));
}
