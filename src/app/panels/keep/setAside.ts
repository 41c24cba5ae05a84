import revision from 'virtual:engine-revision';
import { newId } from '../../base/kit/newId.ts';
import { translate } from '../../base/kit/translate.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { chooseNamespace, useContextOf } from '../../base/stores/contextStore.ts';
import { hasCommands } from '../../base/stores/hasCommands.ts';
import { LECTURE_PROFILE } from '../../base/stores/lectureStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { markRestored, offerOtherVisit } from '../../base/stores/visitStore.ts';
import type { Work } from '../../base/stores/workStore.ts';
import { forgetWorkIn, NO_WORK, setWork, useWork, workIn } from '../../base/stores/workStore.ts';
import { OpenVisit, shownContents, summaryOf } from './OpenVisit.ts';
import type { FilesRow, VisitRow } from './PageStore.ts';
import { deleteWork, listWork, removeVisits } from './savedWork.ts';

/**
 * Stores a profile's cluster and the page's files as a visit of their own. Both are taken before
 * this returns, so the caller may replace them at once. `stored` never rejects.
 */
function copy(visit: OpenVisit, profile: string, work: Work, more: Partial<VisitRow>) {
  const id = newId();
  const before = { work: useWork.getState(), files: visit.files() };
  const { aside: _, ...files } = before.files;
  const own = visit.row();
  const row: VisitRow = {
    ...own,
    id,
    touched: work.at > 0,
    work,
    summary: summaryOf(work, files),
    contents: profile === useContextOf.getState().profile ? shownContents() : undefined,
    namespaces: { lab: own.namespaces[profile] ?? 'default' },
    ...more,
  };
  visit.unconfirmed.add(before);
  visit.hasCopiedWork ||= row.touched;
  const store = async (): Promise<void> => {
    // Without room the worker holds its copy, and the visit reports that.
    const isCopied = await session
      .order({ ask: 'copy', profile, visit: id, engine: revision })
      .then(
        () => true,
        (error: { code?: string }) => error.code === 'NotKept',
      );
    visit.unconfirmed.delete(before);
    if (isCopied) visit.copies.add([row, files]);
    else takeBack(before.work);
    await visit.save();
    await listWork().catch(() => undefined);
  };
  return { row, stored: store() };
}

/** The cluster stays in this visit after all. */
function takeBack(work: Work): void {
  setWork(work);
  offerOtherVisit(undefined);
}

let lessonWorkStored = Promise.resolve();

/** Keeps what the user did in a lesson's or a lecture's cluster, before that is replaced or deleted. Returns the copy's id. */
export function setLessonWorkAside(profile: string, title = ''): string | undefined {
  const [visit, names] = [OpenVisit.current, workIn(profile)];
  if (!visit || !names) return undefined;
  const work = { ...NO_WORK, at: Date.now(), files: true, clusters: { lab: names } };
  const more = { isFromLesson: true, ...(title !== '' && { summary: title }) };
  const { row, stored } = copy(visit, profile, work, more);
  lessonWorkStored = stored;
  forgetWorkIn(profile);
  return row.id;
}

/**
 * Opens such a copy in the lessons' profile and returns its files, unless the user has opened or deleted
 * it since. `id` can also be a visit that was closed in the middle of a lesson.
 */
export async function reopenLessonWork(id: string): Promise<FilesRow | undefined> {
  await lessonWorkStored;
  const store = OpenVisit.current?.store;
  const [rows, files] = await Promise.all([store?.visits(), store?.files(id)]);
  const row = rows?.find((each) => each.id === id);
  if (!files || !row || row.deletedAt !== undefined) return undefined;
  const profile = row.isFromLesson ? 'lab' : LESSON_PROFILE;
  if (!row.work?.clusters[profile]) return undefined;
  if (useContextOf.getState().profile !== LESSON_PROFILE) return undefined;
  if (!(await session.order({ ask: 'openCopy', visit: id, engine: revision }))) return undefined;
  chooseNamespace(row.namespaces[profile] ?? 'default', LESSON_PROFILE);
  return files;
}

function hasOnlyLessonWork({ work, isFromLesson }: VisitRow): boolean {
  if (!work || work.name) return false;
  return isFromLesson ?? (!work.files && Object.keys(work.clusters).join() === LESSON_PROFILE);
}

/** Moves an earlier state of a lesson to the trash once a later one is stored, unless the user has made more of it. */
export async function trashOutdatedCopy(id: string, since: number, later: string): Promise<void> {
  await lessonWorkStored;
  const rows = (await OpenVisit.current?.store.visits()) ?? [];
  const row = rows.find((each) => each.id === id);
  if (!row || !hasOnlyLessonWork(row) || row.work!.at > since) return;
  if (!rows.some((each) => each.id === later)) return;
  await deleteWork(id);
  await listWork();
}

/** Takes back `setClusterAside`, if the cluster was not replaced after all. */
type Undo = () => void;

const nothing: Undo = () => undefined;

/**
 * Keeps the open cluster before another takes its place, and offers the way back. Where nothing can
 * be stored, asks instead. A link also adds files, so the user's own are copied in any case.
 * Unlike a link's, a new cluster or a file is what the user goes on with, so it becomes the latest work.
 * Returns undefined if the cluster must not be replaced.
 */
export function setClusterAside(isForLink = false): Undo | undefined {
  const { profile } = useContextOf.getState();
  const [visit, names] = [OpenVisit.current, workIn(profile)];
  if (!visit)
    return !names || window.confirm(translate('faults:storage.replace')) ? nothing : undefined;
  if (profile === LESSON_PROFILE || profile === LECTURE_PROFILE) {
    setLessonWorkAside(profile);
    return nothing;
  }
  const before = useWork.getState();
  const hasMade = names !== undefined || before.name !== '' || (isForLink && before.files);
  const isWork = before.at > 0 && hasMade;
  if (!isWork && !hasCommands(readCluster())) return nothing;
  const work = { ...before, at: isWork ? Date.now() : 0, clusters: { lab: names ?? [] } };
  // As with a link, the plain URL does not return to a cluster that was only watched.
  const { row, stored } = copy(visit, profile, work, { isLinked: true });
  setWork({ name: '' });
  forgetWorkIn(profile);
  if (isWork && !isForLink) setWork({ at: work.at + 1 });
  markRestored(0);
  offerOtherVisit(row);
  return () => {
    takeBack(before);
    void stored
      .then(() => visit.save())
      .then((isStored) => (isStored ? removeVisits([row.id]).then(listWork) : undefined))
      .catch(() => undefined);
  };
}
