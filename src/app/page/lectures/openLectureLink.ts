import type { Read } from '../../../lessons/readDocument.ts';
import { refusal } from '../../../lessons/readDocument.ts';
import { loadDocuments } from '../../base/documents/loadDocuments.ts';
import { fragmentParameters } from '../../base/link/address.ts';
import { decodeText } from '../../base/link/shareCode.ts';
import { director } from '../../base/stores/Director.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { setLectureMode } from '../../base/stores/lectureMode.ts';
import { storedDraft } from '../curriculum/draft/storedDraft.ts';
import { fetchCourse } from '../../base/download/fetchCourse.ts';
import { findPlace } from './findPlace.ts';
import { leaveLectureCluster } from './lectureCluster.ts';
import { isPrivate } from './lectureLink.ts';
import type { LectureEntry } from './lectureList.ts';
import { addLecture, DRAFT_LECTURE, readEntry, useLectures } from './lectureList.ts';
import { leaveLecture, openLecture } from './lecturePlayer.ts';
import { rememberView } from './liveView.ts';

/** Reads the lecture inside a link. It is imported, unless it is the editor's draft. */
function readLinked(source: string, query: URLSearchParams): Read<LectureEntry> {
  if (query.get('lecture') === DRAFT_LECTURE && source === storedDraft())
    return readEntry(source, DRAFT_LECTURE);
  return addLecture(source);
}

async function findLecture(name: string, query: URLSearchParams): Promise<Read<LectureEntry>> {
  const code = /^\d+\.[\w-]{8,}/.exec(name)?.[0];
  if (/\.ya?ml$/.test(name)) {
    const files = await fetchCourse(name, window.location.href);
    return 'value' in files ? readEntry(Object.values(files.value)[0]!, name) : files;
  }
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
    : refusal(isPrivate({ name }) ? 'ownLecture' : 'noLecture', name, 0);
}

/** The URL is already that of the next visit, so it stays as it is and decides what is shown. */
async function leaveEarlierLecture(query: URLSearchParams): Promise<void> {
  const restoreView = rememberView();
  await leaveLectureCluster().catch(reportFailure);
  if (query.get('paused') === '1') director.pause();
  restoreView();
  setLectureMode('off');
}

/** Follows `?lecture=`, `#lecture=CODE` and `step=`. Without a lecture, leaves the cluster of an earlier one. */
export async function openLectureLink(query: URLSearchParams, hash: string): Promise<void> {
  const fragment = fragmentParameters(hash);
  const source = fragment.has('lecture') ? fragment : query;
  const name = source.get('lecture');
  if (name === null) return leaveEarlierLecture(query);
  const found = await findLecture(name, query);
  const place = 'value' in found ? findPlace(found.value, source.get('step') ?? '') : found;
  if ('value' in found && 'value' in place) return openLecture(found.value, place.value);
  await leaveLecture();
  const { showIndex, showProblems } = await import('../curriculum/catalogue.ts');
  showProblems(place);
  showIndex('lectures');
}
