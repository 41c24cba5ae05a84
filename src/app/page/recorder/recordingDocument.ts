import * as v from 'valibot';
import type { Problem } from '../../../course/lessons/readDocument.ts';
import { roomLeft } from '../../../course/lessons/readDocument.ts';
import {
  deleteDocument,
  documentsOf,
  findDocument,
  saveDocument,
  storeDocuments,
} from '../../base/documents/documents.ts';
import {
  contentOf,
  FINISHED_FILE,
  lectureDocument,
  RECORDING_FILE,
} from '../../base/documents/kinds.ts';
import { followDocuments } from '../../base/documents/loadDocuments.ts';
import type { SavedDocument } from '../../base/documents/SavedDocument.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { storage } from '../../base/kit/storage.ts';
import { markSaved, markUnsaved } from '../../base/kit/unsaved.ts';
import { readEntry } from '../lectures/lectureList.ts';
import { lectureSource } from './lectureSource.ts';
import { readRecording } from './readRecording.ts';
import type { Recording } from './Recording.ts';
import type { TypedTexts } from './typedTexts.ts';
import { textProblem, TYPED_TEXTS, typedTexts, withTypedTexts } from './typedTexts.ts';

// Writing a lecture's document takes longer as the lecture grows. So a keystroke stores only its
// slide's texts, in `localStorage`, and the document follows when the teacher stops typing.

const TYPED_KEY = 'kubarium.recordingTexts.1';
const PAUSE_MS = 5000;
/** A text is at most this many times longer in the lecture file than as JSON, if it is all short lines. */
const GROWTH_MAX = 8;

/** The stored form of the recording in the strip. */
let shown: string | undefined;
/** The slides whose texts the database may not have yet. */
let edited: ReadonlySet<string> = new Set();
/** What was typed since the document was written. */
let typing: { recording: Recording; texts: TypedTexts; cancel: () => void } | undefined;
/** The recording with texts that another tab has typed, but has not written into the document. */
let inherited: Recording | undefined;

/** Returns the lectures that are being recorded. Restoring one can make it several; the strip has the last. */
function unfinished(): readonly SavedDocument[] {
  return documentsOf('lecture').filter((lecture) => contentOf(lecture, RECORDING_FILE));
}

function sourceOf(recording: Recording): string | undefined {
  return recording.slides.length > 0 ? lectureSource(recording) : undefined;
}

/** A file with images has megabytes, which must not be measured at each keystroke. */
const rooms = new WeakMap<SavedDocument, number>();

/** Returns how many characters of text a lecture's file can still take. */
function layoutBoxIn(document: SavedDocument): number {
  const source = contentOf(document);
  if (source === undefined) return 0;
  const room = rooms.get(document) ?? roomLeft(source);
  rooms.set(document, room);
  return room;
}

function endTyping(): void {
  typing?.cancel();
  typing = undefined;
  inherited = undefined;
  markSaved(TYPED_KEY);
}

async function forgetTextsOnceStored(): Promise<void> {
  const texts = storage.read(TYPED_KEY);
  if (!(await storeDocuments()) || typing || storage.read(TYPED_KEY) !== texts) return;
  edited = new Set();
  storage.remove(TYPED_KEY);
}

/** Stores a recording and lists it as a lecture. If its file would be invalid, only returns why. */
export function storeRecording(recording: Recording, save = saveDocument): Problem | undefined {
  const source = sourceOf(recording);
  const read = source === undefined ? undefined : readEntry(source);
  if (read && 'problems' in read) return read.problems[0];
  const wasTyping = typing !== undefined || edited.size > 0;
  endTyping();
  shown = JSON.stringify(recording);
  save(lectureDocument({ key: recording.id, name: recording.title }, source, shown));
  if (wasTyping) void forgetTextsOnceStored();
  return undefined;
}

/** Writes what was typed into the document. */
export function finishTyping(): void {
  const recording = typing?.recording ?? inherited;
  if (recording) storeRecording(recording);
}

/** Like `storeRecording`, if only the lecture's title or the texts of some slides have changed. */
export function storeTexts(recording: Recording, slides: readonly string[]): Problem | undefined {
  const document = findDocument('lecture', recording.id);
  const ids = new Set([...edited, ...slides]);
  const texts = typedTexts(recording, ids, document?.at ?? 0);
  const problem = textProblem(texts);
  if (problem) return problem;
  const json = JSON.stringify(texts);
  const surelyFits = document && GROWTH_MAX * json.length <= layoutBoxIn(document);
  if (!surelyFits) return storeRecording(recording);
  const isKept = storage.write(TYPED_KEY, json);
  edited = ids;
  typing?.cancel();
  typing = { recording, texts, cancel: pageClock.after(PAUSE_MS, finishTyping) };
  globalThis.addEventListener('focusout', finishTyping, { once: true });
  const retry = (): Promise<boolean> => {
    finishTyping();
    return storeDocuments();
  };
  markUnsaved(TYPED_KEY, retry, () => !isKept);
  return undefined;
}

/** Marks the lectures that are being recorded as finished. They keep all that a later revision needs. */
export function putAway(): void {
  finishTyping();
  // The strip's own lecture is last, so no other one takes its place in between.
  for (const lecture of unfinished()) {
    const { key, name } = lecture;
    const stored = contentOf(lecture, RECORDING_FILE);
    const recording = readRecording(stored);
    // In 1.1.0, the listed lecture fell behind the recording if storage was full.
    const source = recording ? sourceOf(recording) : contentOf(lecture);
    if (stored === shown) shown = undefined;
    if (source === undefined) deleteDocument('lecture', key);
    else saveDocument(lectureDocument({ key, name }, source, stored, FINISHED_FILE));
  }
}

/** Returns the stored recording of a lecture, whether it is finished or not. */
export function storedRecording(id: string): string | undefined {
  const document = findDocument('lecture', id);
  return contentOf(document, RECORDING_FILE) ?? contentOf(document, FINISHED_FILE);
}

/** Returns the texts that a document lacks, because the page was closed while they were typed. */
function textsLeftFor({ at }: SavedDocument): TypedTexts | undefined {
  const texts = storage.readJson(TYPED_KEY);
  return v.is(TYPED_TEXTS, texts) && texts.version >= at ? texts : undefined;
}

/** Takes over the texts of a tab that was closed. They wait for the next write, since that tab may still be open. */
function inheritTexts(): Recording | undefined {
  const document = unfinished().at(-1);
  const texts = document && textsLeftFor(document);
  if (typing || !texts) return undefined;
  const recording = readRecording(shown);
  if (!recording || recording.id !== texts.id) return undefined;
  edited = new Set(Object.keys(texts.slides));
  inherited = withTypedTexts(recording, texts);
  return inherited;
}

/** Passes on the strip's recording when it is loaded, and when another tab or Saved work changes it. */
export function followRecording(listener: (recording: Recording | undefined) => void): void {
  globalThis.addEventListener?.('focus', () => {
    const recording = inheritTexts();
    if (recording) listener(recording);
  });
  followDocuments('lecture', () => {
    const document = unfinished().at(-1);
    const stored = contentOf(document, RECORDING_FILE);
    if (stored === shown) return;
    shown = stored;
    const recording = readRecording(stored);
    const texts = typing?.texts ?? (document && textsLeftFor(document));
    endTyping();
    if (!recording || texts?.id !== recording.id) return listener(recording);
    const whole = withTypedTexts(recording, texts);
    listener(storeTexts(whole, Object.keys(texts.slides)) ? recording : whole);
    finishTyping();
  });
}
