import { create } from 'zustand';
import type { Lecture } from '../../../../lessons/lecture/Lecture.ts';
import { readLecture } from '../../../../lessons/lecture/readLecture.ts';
import type { Read } from '../../../../lessons/readDocument.ts';
import CORE_CONCEPTS from '../../../../scenarios/lectures/core-concepts.yaml?raw';
import RUNNING_APPS from '../../../../scenarios/lectures/running-apps.yaml?raw';
import { storage } from '../../../base/kit/storage.ts';
import { LECTURES_KEY, storedLectures } from './storedLectures.ts';

/** Prefix of the names of lectures that the visitor opened, so that they replace no built-in one. */
const OWN = 'own:';

/** The name of the lecture in the lesson editor. */
export const DRAFT_LECTURE = 'draft';

/** A lecture with its text. `name` is its value of `?lecture=`. */
export interface LectureEntry {
  readonly name: string;
  readonly lecture: Lecture;
  readonly source: string;
}

/** Returns the name of the visitor's lecture with an id. */
export function ownName(id: string): string {
  return OWN + id;
}

/** Reads a lecture. Without a name it is one of the visitor's. */
export function readEntry(source: string, name?: string): Read<LectureEntry> {
  const read = readLecture(source);
  if ('problems' in read) return read;
  return { value: { name: name ?? ownName(read.value.id), lecture: read.value, source } };
}

/** The stored text as this tab last saw it. */
let seen: string | null = null;

function readEntries(): readonly LectureEntry[] {
  seen = storage.read(LECTURES_KEY);
  const all = [
    readEntry(CORE_CONCEPTS, 'core-concepts'),
    readEntry(RUNNING_APPS, 'running-apps'),
    ...storedLectures().map((s) => readEntry(s)),
  ];
  return all.flatMap((read) => ('value' in read ? read.value : []));
}

/** The lectures of the index. */
export const useLectures = create(readEntries);

/** Returns whether a lecture came from the visitor's file or link. */
export function isOwn({ name }: Pick<LectureEntry, 'name'>): boolean {
  return name.startsWith(OWN);
}

/** Replaces one of the visitor's lectures in the index, or without `by` removes it. */
export function replaceLecture(name: string, by?: LectureEntry): void {
  // Another tab may have added a lecture, which must not be overwritten.
  const listed = storage.read(LECTURES_KEY) === seen ? useLectures.getState() : readEntries();
  const all = [...listed.filter((e) => e.name !== name), ...(by ? [by] : [])];
  useLectures.setState(all, true);
  storage.write(LECTURES_KEY, JSON.stringify(all.filter(isOwn).map((e) => e.source)));
  seen = storage.read(LECTURES_KEY);
}
