import { copyWithoutNotes, idWithoutNotes } from '../../../course/lessons/class/withoutNotes.ts';
import type { Read } from '../../../course/lessons/readDocument.ts';
import { refusal } from '../../../course/lessons/readDocument.ts';
import { loadDocuments } from '../../base/documents/loadDocuments.ts';
import { decodeText } from '../../base/link/shareCode.ts';
import { storedDraft } from '../curriculum/draft/storedDraft.ts';
import { fetchCourse } from '../../base/download/fetchCourse.ts';
import { readClassName } from './class/className.ts';
import { isPrivate } from './lectureLink.ts';
import type { LectureEntry } from './lectureList.ts';
import { addLecture, readEntry, useLectures } from './lectureList.ts';
import { DRAFT_LECTURE, isOfCourse } from './NamedLecture.ts';

/**
 * Reads the lecture inside a link. It is imported, unless it is the editor's draft or one of the
 * user's lectures without its notes. The author gets those whole.
 */
function readLinked(source: string, query: URLSearchParams): Read<LectureEntry> {
  const linked = readEntry(source);
  if ('problems' in linked) return linked;
  const isOriginal = (entry: LectureEntry): boolean =>
    idWithoutNotes(entry.lecture.id) === linked.value.lecture.id &&
    copyWithoutNotes(entry.source) === source;
  const text = query.get('lecture') === DRAFT_LECTURE ? storedDraft() : undefined;
  const draft = text === undefined ? undefined : readEntry(text, DRAFT_LECTURE);
  if (draft && 'value' in draft && (text === source || isOriginal(draft.value))) return draft;
  const original = useLectures.getState().find(isOriginal);
  return original ? { value: original } : addLecture(source);
}

/** Finds a lecture that is not built in: in a link, at a URL, or in this browser. */
export async function findOwnLecture(
  name: string,
  query: URLSearchParams,
): Promise<Read<LectureEntry>> {
  const code = /^\d+\.[\w-]{8,}/.exec(name)?.[0];
  const queried = query.get('lecture') ?? '';
  const ofClass =
    readClassName(queried) && (await (await import('./class/findClass.ts')).findClass(queried));
  // A browser without the teacher's course takes the slides from the fragment.
  if (ofClass && ('value' in ofClass || code === undefined)) return ofClass;
  if (/\.ya?ml$/.test(name)) {
    const files = await fetchCourse(name, window.location.href);
    return 'value' in files ? readEntry(Object.values(files.value)[0]!, name) : files;
  }
  const ofCourse =
    isOfCourse({ name }) &&
    (await (await import('../curriculum/bar/ownItemSource.ts')).ownItemSource('lecture', name));
  if (ofCourse) return readEntry(ofCourse, name);
  if (code !== undefined || isPrivate({ name })) await loadDocuments();
  if (code !== undefined) {
    const text = await decodeText(code).catch(() => undefined);
    return text === undefined ? refusal('link', '', 0) : readLinked(text, query);
  }
  const draft = name === DRAFT_LECTURE ? storedDraft() : undefined;
  if (draft !== undefined) return readEntry(draft, name);
  const listed = useLectures.getState().find((entry) => entry.name === name);
  return listed
    ? { value: listed }
    : refusal(isPrivate({ name }) || isOfCourse({ name }) ? 'ownLecture' : 'noLecture', name, 0);
}
