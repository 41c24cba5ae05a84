// The effects for the first item that needs the page's cluster. Only an experiment can come before it.
import { MIXED } from '../../../../course/scenarios/scenarios.ts';
import type { MoveEvent } from '../../../base/item/events.ts';
import { send, readOpenItem } from '../../../base/item/itemStore.ts';
import type { Move, OpenItem } from '../../../base/item/OpenItem.ts';
import { isMoving } from '../../../base/item/OpenItem.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { isPlainUrl } from '../../../base/link/address.ts';
import type { Settings } from '../../../base/link/readSettings.ts';
import { readSettings } from '../../../base/link/readSettings.ts';
import { session } from '../../../base/session/session.ts';
import { useContextOf } from '../../../base/stores/contextStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { LECTURE_PROFILE } from '../../../base/stores/lectureStore.ts';
import { LESSON_PROFILE } from '../../../base/stores/lessonStore.ts';
import { closeVisitNote } from '../../../base/stores/visitStore.ts';
import { guardApplies } from '../../../panels/editor/apply/applying.ts';
import { acceptDrops } from '../../../panels/editor/opening/incoming.ts';
import { isStartingOver } from '../../../panels/keep/tab.ts';
import { followApplies } from '../../offers/followApplies.ts';
import { followApplied } from '../followApplied.ts';
import { openLink } from '../link/openLink.ts';
import { startCluster as startVisit } from '../startCluster.ts';
import { linkSelection } from '../startScreen.ts';
import { items } from './items.ts';
import { setPage, usePage } from './pageStore.ts';
import { preloadAfter } from './preload.ts';

/** The page adds the view and the selection to its own URL, which does not make that URL a link. */
export function isPlainVisit(): boolean {
  return isPlainUrl(window.location) || isStartingOver();
}

/** Returns the settings for a cluster that starts at the present URL. */
export function pageSettings(): Settings {
  return { ...readSettings(window.location.search), ...(isPlainVisit() && { scenario: MIXED.id }) };
}

/** Without this code, the views switch with no animation, and a click on a shortened name only selects. */
function loadRefinements(): void {
  fetchLate(async () => (await import('../switchViews.ts')).switchViews()).catch(() => undefined);
  fetchLate(async () => (await import('../copyNames.ts')).copyNames()).catch(() => undefined);
}

/** Starts the user's cluster, and connects the page to it. */
async function connect(settings: Settings): Promise<void> {
  const isPage = settings.embed === '';
  if (isPage) {
    acceptDrops();
    followApplies();
    guardApplies();
  }
  await startVisit(settings);
  linkSelection();
  if (!isPage) return;
  followApplied();
  void session.started.then(loadRefinements);
}

function openCluster(): OpenItem['cluster'] {
  const { profile } = useContextOf.getState();
  if (profile === LESSON_PROFILE) return 'lesson';
  return profile === LECTURE_PROFILE ? 'lecture' : 'own';
}

/** The page and the worker store their parts separately, so either may be all that is left of a lesson. */
async function restoredLesson(): Promise<OpenItem['lesson']> {
  if (openCluster() !== 'lesson' && !useEditor.getState().aside) return 'none';
  // If this fails, the attempt to resume the lesson explains why.
  const code = await fetchLate(() => import('../../lessons/playerStore.ts')).catch(() => undefined);
  return code?.storedLesson() ?? 'lesson';
}

export async function startCluster(move: Move): Promise<MoveEvent> {
  const settings = usePage.getState().settings ?? pageSettings();
  setPage({ settings });
  // The restored files are the first sign that a lesson will go on.
  const stopWatching = useEditor.subscribe(({ aside }, was) => {
    if (aside && !was.aside) void send({ type: 'lessonFound' });
  });
  await connect(settings).finally(stopWatching);
  const [item, lesson] = await Promise.all([items.get(move), restoredLesson()]);
  void preloadAfter(item ?? {});
  if (move.way !== 'load') closeVisitNote();
  useContextOf.subscribe(({ profile }, was) => {
    if (profile !== was.profile) void send({ type: 'clusterOpened', cluster: openCluster() });
  });
  return { type: 'restored', move, hasItem: item !== undefined, cluster: openCluster(), lesson };
}

export async function runLink(move: Move): Promise<MoveEvent> {
  const item = await items.get(move);
  const run = (isLinked: boolean) => openLink(usePage.getState().settings!, isLinked);
  // A lesson can be left while it is set up, but the steps of a link must not reach another cluster.
  if (item?.ready) void item.ready().then(() => run(!isMoving(readOpenItem())));
  else await run(move.way === 'load');
  return { type: 'linkRan', move };
}
