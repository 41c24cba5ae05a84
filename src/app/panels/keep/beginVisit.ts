import revision from 'virtual:engine-revision';
import { scenarioConfig } from '../../../scenarios/scenarios.ts';
import { reportStorage, storageProblemOf } from '../../base/kit/storage.ts';
import { queryParameters } from '../../base/link/address.ts';
import type { Settings } from '../../base/link/readSettings.ts';
import { forNewCluster } from '../../base/link/readSettings.ts';
import { readSelection, writeSelection } from '../../base/link/selection.ts';
import { claimFree, claimOwn, heldVisits } from '../../base/session/claim.ts';
import { session } from '../../base/session/session.ts';
import { restoreNamespaces, setOpenProfile } from '../../base/stores/contextStore.ts';
import { restoreFiles } from '../../base/stores/editorStore.ts';
import { setPlaying, showProgress } from '../../base/stores/playback.ts';
import { terminalHistory } from '../../base/stores/terminalHistory.ts';
import { showPace } from '../../base/stores/viewStore.ts';
import {
  markRestored,
  offerOtherVisit,
  resumeVisitWith,
  useVisit,
} from '../../base/stores/visitStore.ts';
import type { VisitRow } from './PageStore.ts';
import { PageStore } from './PageStore.ts';
import { savePage } from './savePage.ts';
import { isReload, linkOf, newId, readTab, writeTab } from './tab.ts';

/** Visits of closed tabs that are kept; the oldest go first. */
const VISITS_MAX = 5;

/** A visit, and the one whose clusters and files it resumes. */
interface Choice {
  readonly id: string;
  readonly from: string | undefined;
}

/** Sorts visits newest first; those in which the visitor did nothing come last. */
function byWorth(x: VisitRow, y: VisitRow): number {
  return Number(y.touched) - Number(x.touched) || y.at - x.at;
}

/** Returns the tab's own visit, else the newest one that a closed tab left, else a new one. */
async function choose(free: readonly VisitRow[], shared: boolean): Promise<Choice> {
  const link = linkOf(window.location);
  const tab = readTab();
  if (!shared && tab?.link === link && (link === '' || isReload())) {
    if (await claimOwn(tab.visit)) return { id: tab.visit, from: tab.visit };
    return { id: newId(), from: tab.visit };
  }
  if (!shared && link === '') {
    for (const { id } of free) if (await claimFree(id)) return { id, from: id };
  }
  return { id: newId(), from: undefined };
}

/** Restores the page's own state: files, terminal history, namespaces, selection. */
async function restorePage(store: PageStore, row: VisitRow): Promise<void> {
  const files = await store.files(row.id);
  if (files) restoreFiles(files);
  terminalHistory.push(...row.history);
  restoreNamespaces(row.namespaces);
  if (readSelection(window.location.hash) === '') writeSelection(row.selected);
}

/** Deletes the oldest visits of closed tabs. */
async function prune(store: PageStore, free: readonly VisitRow[]): Promise<void> {
  const visits = free.slice(VISITS_MAX).map((v) => v.id);
  if (visits.length === 0) return;
  await store.remove(visits);
  await session.order({ ask: 'forget', visits });
}

/** Starts the cluster named in the URL, or resumes that of an earlier visit. */
async function start(settings: Settings, { id, from }: Choice, shared: boolean): Promise<void> {
  const { scenario, seed, paused, pace } = settings;
  const asked = queryParameters(window.location.search);
  const config = scenarioConfig(scenario, seed);
  const resume = { ask: 'resume', visit: id, engine: revision } as const;
  if (from === undefined) {
    // A new cluster boots while the worker opens its database.
    const opened = session.order(resume);
    setPlaying(!paused);
    await (shared ? opened : session.order({ ask: 'start', config, paused, pace }));
    return;
  }
  const resumed = await session.order({
    ...resume,
    from,
    config,
    ...(paused ? { paused } : {}),
    ...(asked.has('pace') ? { pace } : {}),
  });
  void session.order({ ask: 'arrive' }).then(() => showProgress(undefined));
  if (!resumed) return setPlaying(!paused);
  setPlaying(resumed.running);
  showPace(resumed.pace);
  setOpenProfile(resumed.open);
  markRestored(resumed.written);
}

/** Shows the worker's first failure to store its clusters. */
function reportUnkept(): void {
  // A stopped worker rejects with its fault, which the page shows elsewhere.
  void session
    .order({ ask: 'unkept' })
    .then((name) =>
      reportStorage(name === 'damaged' ? 'damaged' : /Quota/.test(name) ? 'full' : 'forbidden'),
    )
    .catch(() => undefined);
}

/**
 * Begins a visit, resuming this tab's data or that of a closed tab. A URL that names a cluster
 * takes precedence; the stored visit remains available. With `shared` no cluster starts, because a
 * shared run follows. Returns whether a cluster started.
 */
export async function beginVisit(settings: Settings, shared: boolean): Promise<boolean> {
  const holding = heldVisits();
  let store: PageStore;
  let rows: readonly VisitRow[];
  try {
    store = await PageStore.open();
    rows = await store.visits();
  } catch (error) {
    reportStorage(storageProblemOf(error));
    return false;
  }
  const held = await holding;
  const free = rows.filter((v) => !held.has(v.id)).sort(byWorth);
  const tab = readTab();
  const choice = await choose(free, shared);
  const { id, from } = choice;
  // No other page knows a new id.
  if (from !== id) void claimFree(id);
  const row = rows.find((v) => v.id === from);
  if (row) await restorePage(store, row);
  writeTab({ visit: id, link: linkOf(window.location) });
  await start(row ? settings : forNewCluster(settings), choice, shared);
  const others = free.filter((v) => v.id !== id && v.id !== from);
  if (useVisit.getState().restored === 0) {
    // The page that left the other visit may still be unloading.
    const left = rows.find((v) => v.id === tab?.other);
    offerOtherVisit(left ?? others.find((v) => v.touched));
  }
  savePage(store, id, row?.touched ?? false);
  reportUnkept();
  const resume = async (): Promise<void> => {
    await start({ ...settings, paused: true }, { id, from: id }, false);
    reportUnkept();
  };
  resumeVisitWith(resume);
  void prune(store, others).catch(() => undefined);
  return !shared;
}
