import { MIXED } from '../../../../scenarios/scenarios.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { isPlainUrl } from '../../../base/link/address.ts';
import type { DestinationName } from '../../../base/link/destinations.ts';
import { DESTINATIONS, destinationOf } from '../../../base/link/destinations.ts';
import type { Way } from '../../../base/stores/moveStore.ts';
import { useMoves } from '../../../base/stores/moveStore.ts';
import type { Settings } from '../../../base/link/readSettings.ts';
import { readSettings } from '../../../base/link/readSettings.ts';
import { replaceUrl } from '../../../base/link/writeUrl.ts';
import { session } from '../../../base/session/session.ts';
import { useContextOf } from '../../../base/stores/contextStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { setLectureMode } from '../../../base/stores/lectureMode.ts';
import { LESSON_PROFILE, useInExam } from '../../../base/stores/lessonStore.ts';
import { closeVisitNote } from '../../../base/stores/visitStore.ts';
import { guardApplies } from '../../../panels/editor/apply/applying.ts';
import { acceptDrops } from '../../../panels/editor/opening/incoming.ts';
import { isStartingOver } from '../../../panels/keep/tab.ts';
import { followApplies } from '../../offers/followApplies.ts';
import { followApplied } from '../followApplied.ts';
import { openLink } from '../link/openLink.ts';
import { startCluster } from '../startCluster.ts';
import { linkSelection } from '../startScreen.ts';
import type { Item } from './Item.ts';
import { setPage } from './pageStore.ts';
import { preloadAfter } from './preload.ts';
import { releaseClusters, resumeLeftLesson } from './release.ts';

/** Loads the animation between the views. If that fails, they switch without it. */
async function animateViews(): Promise<void> {
  const code = await fetchLate(() => import('../switchViews.ts')).catch(() => undefined);
  code?.switchViews();
}

/** Loads the copying of shortened names. If that fails, a click only selects. */
async function copyNames(): Promise<void> {
  (await fetchLate(() => import('../copyNames.ts')).catch(() => undefined))?.copyNames();
}

/** The page adds the view and the selection to its own URL, which does not make that URL a link. */
export function isPlainVisit(): boolean {
  return isPlainUrl(window.location) || isStartingOver();
}

/** Returns the settings for a cluster that starts at the present URL. */
export function pageSettings(): Settings {
  return { ...readSettings(window.location.search), ...(isPlainVisit() && { scenario: MIXED.id }) };
}

/** Starts the user's cluster, and connects the page to it. */
async function connect(settings: Settings): Promise<void> {
  const isPage = settings.embed === '';
  if (isPage) {
    acceptDrops();
    followApplies();
    guardApplies();
  }
  await startCluster(settings);
  linkSelection();
  if (!isPage) return;
  followApplied();
  void session.started.then(animateViews);
  void session.started.then(copyNames);
}

/** Returns what becomes of an open lesson. A page load never ends one, because it may be a reload. */
export function lessonFate(name: DestinationName, way: Way, isLookup: boolean) {
  if (way === 'load' || DESTINATIONS[name].keeps.includes('lesson')) return 'stays';
  return (isLookup || useInExam.getState()) && name !== 'playground' ? 'waits' : 'ends';
}

/** Gives the page's cluster to an item, and shows it. */
export async function enterItem(name: DestinationName, item: Item, way: Way): Promise<void> {
  const show = (): void => setPage({ isAwaited: false });
  // Behind an article, a lesson waits in its profile until the reader comes back.
  if (name === 'course' || name === 'playground' || (way === 'load' && name === 'slides'))
    await resumeLeftLesson(way === 'load');
  if (item.enter) await session.started;
  await Promise.resolve(item.enter?.(way)).finally(show);
}

/** Enters the first item that needs the user's cluster, and carries out the rest of its link. */
export async function enterFirstItem(
  settings: Settings,
  preparing: Promise<Item | undefined>,
  way: Way,
): Promise<void> {
  const name = destinationOf(window.location);
  const isLecture = name === 'article' || name === 'slides';
  if (isLecture) setLectureMode('script');
  setPage({ settings, isAwaited: name === 'lesson' });
  // The restored files are the first sign that the plain URL will continue a lesson.
  const stopWatching = useEditor.subscribe(({ aside }) => {
    if (aside && name === 'playground') setPage({ isAwaited: true });
  });
  await connect(settings).finally(stopWatching);
  const item = await preparing;
  void preloadAfter(item ?? {});
  if (!item) setLectureMode('off');
  const { href } = window.location;
  const lesson = lessonFate(name, way, useMoves.getState().returnTo !== undefined);
  await releaseClusters({ lecture: isLecture ? 'stays' : 'ends', lesson });
  if (way !== 'load') {
    replaceUrl(href);
    closeVisitNote();
  }
  await enterItem(name, item ?? {}, way);
  useContextOf.subscribe(({ profile }, was) => {
    if (profile !== was.profile && profile === LESSON_PROFILE && !useMoves.getState().isMoving)
      void resumeLeftLesson();
  });
  // A lesson can be left while it is set up, but the steps of a link must not reach another cluster.
  if (item?.ready) void item.ready().then(() => openLink(settings, !useMoves.getState().isMoving));
  else await openLink(settings, way === 'load');
}
