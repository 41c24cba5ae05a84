import * as v from 'valibot';
import { create } from 'zustand';
import type { Problem } from '../../../../lessons/readDocument.ts';
import { storage } from '../../../base/kit/storage.ts';
import type { LectureEntry } from '../lecture/lectureList.ts';
import { ownName, readEntry, replaceLecture } from '../lecture/lectureList.ts';
import { lectureSource } from './lectureSource.ts';
import type { Recording } from './Recording.ts';
import { RECORDING, slidesOf, withSlide } from './Recording.ts';

const KEY = 'kubarium.recording.1';

/** The result of the last action in the strip. */
export interface Notice {
  readonly text: string;
  readonly tone?: 'warning' | 'error' | undefined;
}

interface State {
  readonly recording: Recording | undefined;
  /** The recording before each of the latest deletions, the newest last. */
  readonly undoable: readonly Recording[];
  readonly notice: Notice | undefined;
}

function readStored(): State {
  const read = v.safeParse(RECORDING, storage.readJson(KEY));
  return { recording: read.success ? read.output : undefined, undoable: [], notice: undefined };
}

/** The lecture that is being recorded. */
export const useRecording = create(readStored);

// Otherwise this tab would overwrite the slides that another one has added.
window.addEventListener('storage', ({ key }) => {
  if (key === KEY) useRecording.setState(readStored());
});

function store(recording: Recording | undefined, undoable: State['undoable']): void {
  useRecording.setState({ recording, undoable });
  if (!recording) return storage.remove(KEY);
  if (storage.write(KEY, JSON.stringify(recording))) return;
  // If storage is full, the slides may still fit without their thumbnails.
  const plain = slidesOf(recording).reduce(
    (rest, { id }) => withSlide(rest, id, { thumbnail: undefined }),
    recording,
  );
  storage.write(KEY, JSON.stringify(plain));
}

/** Stores a recording and lists it as a lecture. If its file would be invalid, only returns why. */
export function saveRecording(
  recording: Recording,
  undoable: State['undoable'] = [],
): Problem | undefined {
  const read = recording.chapters.length > 0 ? readEntry(lectureSource(recording)) : undefined;
  if (read && 'problems' in read) return read.problems[0];
  store(recording, undoable);
  replaceLecture(ownName(recording.id), read?.value);
  showNotice(undefined);
  return undefined;
}

/** Shows a notice in the strip, or none. */
export function showNotice(notice: Notice | undefined): void {
  useRecording.setState({ notice });
}

/** Gives a slide its thumbnail, which is no part of the lecture file. */
export function setThumbnail(id: string, thumbnail: string): void {
  const { recording, undoable } = useRecording.getState();
  const pictured = (one: Recording): Recording => withSlide(one, id, { thumbnail });
  store(recording && pictured(recording), undoable.map(pictured));
}

/** Deletes a slide. Its actions go to the next one. */
export function deleteSlide(id: string): Problem | undefined {
  const { recording, undoable } = useRecording.getState();
  return saveRecording(withSlide(recording!, id), [...undoable, recording!]);
}

/** Empties the strip. The lecture stays in the list of lectures. */
export function endRecording(): void {
  const { recording, undoable } = useRecording.getState();
  if (!recording) return;
  store(undefined, [...undoable, recording]);
  // The list now has the only copy, which may be outdated if storage was full.
  const read = readEntry(lectureSource(recording));
  if ('value' in read) replaceLecture(read.value.name, read.value);
}

/** Returns whether a lecture in the list is the one that is being recorded. */
export function isBeingRecorded({ name }: LectureEntry): boolean {
  const { recording } = useRecording.getState();
  return recording !== undefined && ownName(recording.id) === name;
}

/** Removes a lecture from the list and from the strip. Returns a function that restores it. */
export function removeLecture(entry: LectureEntry): () => void {
  const recording = isBeingRecorded(entry) && useRecording.getState().recording;
  if (recording) store(undefined, []);
  replaceLecture(entry.name);
  return () => {
    if (recording && !useRecording.getState().recording) saveRecording(recording);
    else replaceLecture(entry.name, entry);
  };
}

/** Reverts the last `deleteSlide` or `endRecording`. */
export function undoDeletion(): void {
  const { undoable } = useRecording.getState();
  saveRecording(undoable.at(-1)!, undoable.slice(0, -1));
}
