import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { lectureSections } from '../../../course/lessons/lecture/outline.ts';
import type { Results } from '../../../protocol/orders.ts';
import { unlessAborted } from '../../base/item/Activity.ts';
import { storage } from '../../base/kit/storage.ts';
import type { NeighborSlide } from '../../base/picture/NeighborSlides.ts';
import { session } from '../../base/session/session.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { clusterShown, copyCluster, readCluster } from '../../base/stores/clusterStore.ts';
import { setOpenProfile } from '../../base/stores/contextStore.ts';
import { LECTURE_PROFILE } from '../../base/stores/lectureStore.ts';
import { setLessonWorkAside } from '../../panels/keep/setAside.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import type { Home } from '../activity/Home.ts';
import { DEFAULT_HOME } from '../activity/Home.ts';
import { ProfileLoan } from '../activity/ProfileLoan.ts';
import { switchHues } from '../activity/switchHues.ts';
import { takeBack } from './lendFile.ts';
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

class LectureLoan extends ProfileLoan {
  readonly cluster = 'lecture';
  readonly profile = LECTURE_PROFILE;
  /** The title of the chapter that the profile has, if it began in this page. */
  title = '';
  /** Another tab may store its own. */
  #home: Home | undefined;

  /** Keeps what was done in live use. */
  putAway(): Promise<unknown> {
    return setLessonWorkAside(this.profile, this.title);
  }

  protected readHome(): Home {
    return this.#home ?? { ...DEFAULT_HOME, ...(storage.readJson(HOME_KEY) as Partial<Home>) };
  }

  protected writeHome(home: Home): void {
    this.#home = home;
    storage.write(HOME_KEY, JSON.stringify(home));
  }

  protected clearPage = takeBack;
}

export const LECTURE_LOAN = new LectureLoan();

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
  await unlessAborted(signal, await LECTURE_LOAN.putAway());
  LECTURE_LOAN.title = plainTitle(lectureSections(lecture)[entry.section]!.title);
  // Workloads keep their colors within a chapter, or within the lecture if its runs take turns.
  const chapters = lecture.order ? lecture.chapters : [lecture.chapters[entry.chapter]!];
  const scope = lecture.order ? lecture : chapters[0]!;
  LECTURE_LOAN.borrowCluster(() => switchHues(scope, chapters));
  const at = moment ?? end.at;
  await session.order({ ask: 'showHidden', hidden, profile: LECTURE_PROFILE, end, at });
  setOpenProfile(LECTURE_PROFILE);
  await clusterShown();
  return { cluster: copyCluster() };
}

/** Seeks to a moment of the open cluster, and leaves its future. Resolves once the page has its rows. */
export async function branchAt(at: number): Promise<void> {
  const { epoch } = readCluster();
  await session.order({ ask: 'seek', at, undo: true });
  await clusterShown(epoch);
}

/** Replaces the open cluster with that of an experiment's run. */
export async function repeatRun({ input }: Results['sharedMoment']): Promise<void> {
  await session.order({ ask: 'start', config: input.config, input });
}
