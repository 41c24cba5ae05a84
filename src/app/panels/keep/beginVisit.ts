import revision from 'virtual:engine-revision';
import { newId } from '../../base/kit/newId.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { reportReadError, reportStorage, storageProblemOf } from '../../base/kit/storage.ts';
import { queryParameters } from '../../base/link/address.ts';
import type { Settings } from '../../base/link/readSettings.ts';
import { forNewCluster } from '../../base/link/readSettings.ts';
import { readSelection, writeSelection } from '../../base/link/selection.ts';
import { leaveIfFrozen } from '../../base/session/frozenPage.ts';
import { claimFree, heldVisits } from '../../base/kit/claim.ts';
import { forgetOrigins } from '../../base/session/origins.ts';
import { keepScripts } from '../../base/session/scriptJournal.ts';
import { showChangedBehavior } from '../../base/stores/changedBehavior.ts';
import { session } from '../../base/session/session.ts';
import { restoreNamespaces, setOpenProfile } from '../../base/stores/contextStore.ts';
import {
  filesAreKept,
  isExample,
  restoreFiles,
  SAVED_FILES,
} from '../../base/stores/editorStore.ts';
import { setPlaying, showProgress } from '../../base/stores/playback.ts';
import { restoreTerminalFiles } from '../../base/stores/terminalFiles.ts';
import { terminalHistory } from '../../base/stores/terminalHistory.ts';
import { showPace } from '../../base/stores/viewStore.ts';
import {
  markRestored,
  setCatchingUp,
  offerOtherVisit,
  resumeVisitWith,
  saveVisitWith,
  showSavedWork,
  useVisit,
} from '../../base/stores/visitStore.ts';
import { restoreHues } from '../../base/stores/workloads.ts';
import { NO_WORK, setWork, workIn } from '../../base/stores/workStore.ts';
import type { Choice } from './chooseVisit.ts';
import { chooseVisit } from './chooseVisit.ts';
import { OpenVisit, summaryOf } from './OpenVisit.ts';
import type { FilesRow, VisitRow } from './PageStore.ts';
import { PageStore } from './PageStore.ts';
import type * as SavedWork from './savedWork.ts';
import { linkOf, readTab, writeTab } from './tab.ts';
import {
  ALL_PROFILES,
  isFromFailedReloads,
  isUndescribed,
  ownVisits,
  savedWorkOf,
  watchedVisits,
  workOf,
} from './visitRows.ts';
import { linkedConfig } from '../../base/link/linkedConfig.ts';

/** Returns a row for work of which only the files or the clusters are known. */
function bareRow(id: string): VisitRow {
  return { id, at: Date.now(), touched: true, selected: '', history: [], namespaces: {} };
}

/** Returns the stored visits. The files of the first release, which had none, become one. */
async function readVisits(store: PageStore): Promise<readonly VisitRow[]> {
  const rows = await store.visits();
  if (rows.length > 0 || SAVED_FILES.files.every(isExample)) return rows;
  const { files, active } = SAVED_FILES;
  const summary = summaryOf(NO_WORK, { files, active });
  const row = { ...bareRow(newId()), summary };
  await store.write([[row, { files, active }]]);
  return [row];
}

interface ReadChoice extends Choice {
  readonly row?: VisitRow;
  readonly files?: FilesRow | undefined;
  /** See `Tab`. */
  readonly unread?: string;
}

/** Reads the chosen visit. If a part is unreadable, the rest continues as a copy, so that nothing overwrites it. */
async function readChosen(
  store: PageStore,
  choice: Choice,
  rows: readonly VisitRow[],
): Promise<ReadChoice> {
  const { from } = choice;
  const stored = rows.find(({ id }) => id === from);
  if (from === undefined || (!stored && !store.isUnreadable(from))) return choice;
  const row = stored ?? bareRow(from);
  const copy = { id: newId(), from, unread: from };
  try {
    return { ...(stored ? choice : copy), row, files: await store.files(from) };
  } catch (error) {
    reportReadError(error);
    return { ...copy, row };
  }
}

/** Restores the page's own state: files, terminal history, namespaces, colours, selection. */
function restorePage(row: VisitRow, stored: FilesRow | undefined): void {
  if (stored) {
    const { terminal: _, ...files } = stored;
    restoreFiles(files);
  }
  terminalHistory.push(...row.history);
  restoreNamespaces(row.namespaces);
  if (row.hues) restoreHues(row.hues);
  if (readSelection(window.location.hash) === '') writeSelection(row.selected);
}

/** Takes over a visit's work. A copy has none of its own until the user changes it. */
function restoreWork(row: VisitRow, isCopy: boolean, isChosen: boolean): void {
  const work = workOf(row);
  // An opened copy of a lesson is the user's own cluster from now on, and keeps the lesson's title.
  const name = work.name || (row.isFromLesson ? (row.summary ?? '') : '');
  setWork({ ...work, name, at: isCopy ? 0 : isChosen && row.touched ? Date.now() : work.at });
}

/** Starts the cluster named in the URL, or resumes that of an earlier visit. */
async function start(settings: Settings, { id, from }: Choice, shared: boolean): Promise<void> {
  const { paused, pace } = settings;
  const asked = queryParameters(window.location.search);
  const config = await linkedConfig(settings);
  const resume = { ask: 'resume', visit: id, engine: revision } as const;
  if (from === undefined) {
    // A new cluster boots while the worker opens its database.
    const opened = session.order(resume);
    setPlaying(!paused);
    await (shared ? opened : session.order({ ask: 'start', config, paused, pace }));
    return;
  }
  setCatchingUp(true);
  const resumed = await session.order({
    ...resume,
    from,
    config,
    ...(paused ? { paused } : {}),
    ...(asked.has('pace') ? { pace } : {}),
  });
  setCatchingUp(resumed !== undefined);
  void session
    .order({ ask: 'arrive' })
    .then(() => showProgress(undefined))
    // The response overtakes the frame, until which the page still has a moment of the past.
    .then(() => session.caughtUp())
    .finally(() => setCatchingUp(false));
  if (!resumed) return setPlaying(!paused);
  setPlaying(resumed.running);
  showPace(resumed.pace);
  setOpenProfile(resumed.open);
  markRestored(resumed.written);
  showChangedBehavior(resumed.changed);
}

/** Does something in the background with code that most visits never need. */
function withSavedWork(
  use: (code: typeof SavedWork) => unknown,
  onFailure = (): void => undefined,
): void {
  void fetchLate(() => import('./savedWork.ts'))
    .then(use)
    .catch(onFailure);
}

function writeFailed(error: unknown): void {
  const problem = storageProblemOf(error);
  const report = (): void => reportStorage(problem, error);
  if (problem === 'full') withSavedWork(({ makeRoom }) => makeRoom(), report);
  else report();
  if (problem === 'failed') withSavedWork(({ guardUnsavedWork }) => guardUnsavedWork());
}

/** Follows the worker's failures to read and store its clusters. */
function followFailures(): void {
  void session.order({ ask: 'unkept' }).then(
    (failure) => {
      if (failure.during === 'write') writeFailed(failure);
      else reportReadError(failure);
      if (failure.during === 'readOwn') withSavedWork(({ continueAsCopy }) => continueAsCopy());
      followFailures();
    },
    // A stopped worker rejects with its fault, which the page shows elsewhere.
    () => undefined,
  );
}

/**
 * Begins a visit, resuming this tab's data or the user's last work. A URL that names a cluster takes
 * precedence; the stored work remains available. With `shared` no cluster starts, because a shared
 * run follows. Returns whether a cluster started.
 */
export async function beginVisit(settings: Settings, shared: boolean): Promise<boolean> {
  const holding = heldVisits();
  const tab = readTab();
  let store: PageStore;
  let rows: readonly VisitRow[];
  try {
    store = await PageStore.open();
    rows = (await readVisits(store)).filter(({ id }) => id !== tab?.deleted);
  } catch (error) {
    reportReadError(error);
    // Nothing will be stored either.
    reportStorage(storageProblemOf(error));
    return false;
  }
  leaveIfFrozen();
  const held = await holding;
  const link = linkOf(window.location);
  const chosen = shared
    ? { id: newId(), from: undefined }
    : await chooseVisit({ rows, held, tab, link });
  const choice = await readChosen(store, chosen, rows);
  const { id, from, row, files, unread } = choice;
  // No other page knows a new id.
  if (from !== id) void claimFree(id);
  filesAreKept();
  // Release 1.3 marked a visit as chosen for each page of a course.
  const hasSwitched = tab?.isChosen === true && !tab.trail;
  if (row) {
    restorePage(row, files);
    restoreWork(row, from !== id, hasSwitched);
  }
  writeTab({ visit: id, link, unread });
  const continues = row !== undefined && row.id === tab?.visit && !hasSwitched;
  keepScripts(continues);
  if (!continues) forgetOrigins();
  const isLinked = row ? row.isLinked === true : shared || link !== '';
  const visit = new OpenVisit(store, id, isLinked, writeFailed);
  // Until the worker names the open profile, a kubeconfig would be brought in line with another.
  const started = start(row ? settings : forNewCluster(settings), choice, shared);
  visit.follow(started.then(() => restoreTerminalFiles(files?.terminal ?? {})));
  await started;
  if (workIn(ALL_PROFILES)) withSavedWork(({ markAllProfiles }) => markAllProfiles());
  // The page that this tab had before may still be unloading.
  const closed = rows.filter((v) => v.id !== id && (!held.has(v.id) || v.id === tab?.visit));
  if (useVisit.getState().restored === 0) {
    const left = rows.find((v) => v.id === tab?.other);
    offerOtherVisit(left ?? ownVisits(closed).find((v) => v.touched));
  }
  showSavedWork(savedWorkOf(closed));
  OpenVisit.current = visit;
  if (rows.some(({ touched }) => touched) && rows.some(isFromFailedReloads))
    reportStorage('recovered');
  if (closed.some(isUndescribed)) withSavedWork(({ listWork }) => listWork());
  saveVisitWith(() => visit.save());
  // Other tabs may have opened, closed or deleted work meanwhile.
  window.addEventListener('focus', () => withSavedWork(({ listWork }) => listWork()));
  followFailures();
  resumeVisitWith(async () => {
    await start({ ...settings, paused: true }, { id: visit.id, from: visit.id }, false);
    followFailures();
  });
  const others = closed.filter((v) => v.id !== from && v.id !== tab?.other);
  const unwanted = [...watchedVisits(others), ...(tab?.deleted ? [tab.deleted] : [])];
  if (unwanted.length > 0) withSavedWork(({ removeVisits }) => removeVisits(unwanted));
  return !shared;
}
