import { create } from 'zustand';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import CORE_CONCEPTS from '../../../course/scenarios/lectures/core-concepts.yaml?raw';
import RUNNING_APPS from '../../../course/scenarios/lectures/running-apps.yaml?raw';
import { importDocument } from '../../base/documents/importDocuments.ts';
import { contentOf, lectureDocument } from '../../base/documents/kinds.ts';
import { followDocuments } from '../../base/documents/loadDocuments.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import type { NamedLecture } from './NamedLecture.ts';
import { isOwn, ownName } from './NamedLecture.ts';

/** A lecture with its text. */
export type LectureEntry = Required<Omit<NamedLecture, 'numbered'>>;

/** A lecture is checked just before it is saved, and listing it must not parse it again. */
let lastRead: { readonly source: string; readonly read: Read<Lecture> } | undefined;

/** Reads a lecture. Without a name it is one of the visitor's. */
export function readEntry(source: string, name?: string): Read<LectureEntry> {
  if (lastRead?.source !== source) lastRead = { source, read: readLecture(source) };
  const { read } = lastRead;
  if ('problems' in read) return read;
  return { value: { name: name ?? ownName(read.value.id), lecture: read.value, source } };
}

function validEntry(source: string, name?: string): readonly LectureEntry[] {
  const read = readEntry(source, name);
  return 'value' in read ? [read.value] : [];
}

/** The lectures that belong to no course. */
export const useLectures = create<readonly LectureEntry[]>(() => [
  ...validEntry(CORE_CONCEPTS, 'core-concepts'),
  ...validEntry(RUNNING_APPS, 'running-apps'),
]);

followDocuments('lecture', (documents) => {
  const listed = useLectures.getState();
  const own = documents
    .flatMap((document) => contentOf(document) ?? [])
    .flatMap((text) => listed.find((e) => isOwn(e) && e.source === text) ?? validEntry(text));
  useLectures.setState([...listed.filter((entry) => !isOwn(entry)), ...own], true);
});

/** Imports a lecture from a file or a link, and returns it as it is listed. */
export function addLecture(source: string): Read<LectureEntry> {
  const read = readEntry(source);
  if ('problems' in read) return read;
  const { id: key, title } = read.value.lecture;
  const listed = importDocument(lectureDocument({ key, name: plainTitle(title) }, source));
  return readEntry(contentOf(listed)!);
}
