import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { lectureSections } from '../../../course/lessons/lecture/outline.ts';
import type { Order, Results } from '../../../protocol/orders.ts';
import { storage } from '../../base/kit/storage.ts';
import type { NeighborSlide } from '../../base/picture/NeighborSlides.ts';
import { clusters } from '../../base/session/clusters.ts';
import { session } from '../../base/session/session.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { copyCluster, readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { setOpenProfile } from '../../base/stores/contextStore.ts';
import { LECTURE_PROFILE } from '../../base/stores/lectureStore.ts';
import { readTime, useTime } from '../../base/stores/timeStore.ts';
import { setLessonWorkAside } from '../../panels/keep/setAside.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import type { Home } from '../lessons/spareProfile.ts';
import { clearForProfile, leaveProfile } from '../lessons/spareProfile.ts';
import { switchHues } from '../lessons/switchHues.ts';
import type { Rehearsals } from './Rehearsals.ts';
import type { Slide } from './Slide.ts';

/** The cluster at the moment of a slide. */
export interface Moment {
  readonly cluster: ClusterView;
  /** For each slide of this moment, the slide that its picture is compared with. */
  readonly previous?: ReadonlyMap<Slide, Slide | undefined>;
  readonly neighbors?: readonly NeighborSlide[];
}

const HOME_KEY = 'kubarium.lectureHome.1';

/** The visitor's cluster, if the lecture began in this page. After a reload it is read from storage. */
let home: Home | undefined;

/** The title of the chapter that the lectures' profile has, if it began in this page. */
let title = '';

function rememberHome(left: Home): void {
  home = left;
  storage.write(HOME_KEY, JSON.stringify(left));
}

/**
 * Opens a copy of a step's cluster at a moment, in the lectures' profile. The step must have been
 * rehearsed. Without a moment, it opens the cluster with which the step's chapter starts.
 */
export async function showMoment(
  rehearsals: Rehearsals,
  entry: OutlineEntry,
  moment: number | undefined,
  signal: AbortSignal,
): Promise<Moment> {
  const { lecture } = rehearsals;
  const { hidden, started, steps } = rehearsals.runOf(entry.chapter);
  const end = moment === undefined ? await started : steps[entry.index]!.end;
  signal.throwIfAborted();
  setLessonWorkAside(LECTURE_PROFILE, title);
  title = plainTitle(lectureSections(lecture)[entry.section]!.title);
  // Workloads keep their colors within a chapter, or within the lecture if its runs take turns.
  const chapters = lecture.order ? lecture.chapters : [lecture.chapters[entry.chapter]!];
  const scope = lecture.order ? lecture : chapters[0]!;
  clearForProfile(LECTURE_PROFILE, rememberHome, () => switchHues(scope, chapters));
  const at = moment ?? end.at;
  return reach({ ask: 'showHidden', hidden, profile: LECTURE_PROFILE, end, at }, signal);
}

/** Seeks to a moment of the open cluster, and leaves its future. */
export function branchAt(at: number, signal: AbortSignal): Promise<Moment> {
  return reach({ ask: 'seek', at, undo: true }, signal);
}

/** Replaces the open cluster with that of an experiment's run. */
export async function repeatRun({ input }: Results['sharedMoment']): Promise<void> {
  await session.order({ ask: 'start', config: input.config, input });
}

/** Resolves once the page has the rows of the order's moment. */
async function reach(
  order: Extract<Order, { ask: 'seek' | 'showHidden' }>,
  signal: AbortSignal,
): Promise<Moment> {
  const { at } = order;
  const { epoch } = readCluster();
  await session.order(order);
  if (order.ask === 'showHidden') setOpenProfile(order.profile);
  await new Promise<void>((resolve) => {
    const check = (): void => {
      const { epoch: now, crash } = readCluster();
      const isThere = now !== epoch && readTime().now === at;
      if (!isThere && crash === '' && !signal.aborted) return;
      signal.removeEventListener('abort', check);
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [useCluster.subscribe(check), useTime.subscribe(check)];
    signal.addEventListener('abort', check);
    check();
  });
  return { cluster: copyCluster() };
}

/** Deletes the lecture's cluster and returns to the visitor's. What was done in live use is kept. */
export async function leaveLectureCluster(): Promise<void> {
  setLessonWorkAside(LECTURE_PROFILE, title);
  const stored = home ?? (storage.readJson(HOME_KEY) as Partial<Home> | null | undefined);
  const all = await clusters.list();
  const others = all.filter((p) => p.name !== LECTURE_PROFILE);
  const { name = 'lab' } = others.find((p) => p.name === stored?.profile) ?? others[0] ?? {};
  // The lecturer may have opened another profile while the lecture waited.
  if (all.some((p) => p.name === LECTURE_PROFILE && !p.open))
    return clusters.remove(LECTURE_PROFILE);
  const { pace = 'story', playing = true, file = 0 } = stored ?? {};
  await leaveProfile(LECTURE_PROFILE, { profile: name, pace, playing, file });
}
