// Links to lessons and lectures request their downloads together, so that the network is never idle.
import { scenarioConfig } from '../../../scenarios/scenarios.ts';
import { withTexts } from '../../base/i18n/withTexts.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { namesArticle, queryParameters } from '../../base/link/address.ts';
import type { Settings } from '../../base/link/readSettings.ts';
import { session } from '../../base/session/session.ts';
import { useLectureMode } from '../../base/stores/lectureMode.ts';
import { useLessonAwaited } from '../lessons/followLessonLink.ts';
import { LessonBar, TaskStrip } from '../lessons/LessonSlot.tsx';

/** The time in which a lesson or a slide requests its own panels and pictures, ms. */
const SETTLE_MS = 1000;

function prefetchLesson(): Promise<unknown> {
  TaskStrip.prefetch();
  LessonBar.prefetch();
  const lesson = queryParameters(window.location.search).get('lesson') ?? '';
  return Promise.all([
    import('../lessons/openLink.ts'),
    import('../curriculum/catalogue.ts').then(({ listCourseOf }) => listCourseOf(lesson)),
    // The shell comes last, so that the lesson is prepared and drawn while it downloads.
    session.loaded.then(() =>
      Promise.all([
        import('../../panels/terminal/pageShell.ts'),
        import('../../../terminal/runLine.ts'),
      ]),
    ),
  ]);
}

const prefetchLecture = withTexts(['lessons'], async () => {
  await import('../lectures/openLectureLink.ts');
  // The shell would delay the worker's code. A first step that runs a command requests it earlier.
  await session.loaded;
  await import('../../../terminal/Shell.ts');
});

let downloads: Promise<unknown> | undefined;

/**
 * Starts the downloads for the lesson or lecture of the URL, if it names one.
 * `loadLinkCode` fetches the code that every link needs.
 */
export async function prefetchClassLink(
  { scenario, seed }: Settings,
  loadLinkCode: () => Promise<unknown>,
): Promise<void> {
  const isLecture = useLectureMode.getState() !== 'off';
  if (!isLecture && !useLessonAwaited.getState()) return;
  // The course's articles run on the cluster of its lessons.
  const isOnSlides = isLecture && !namesArticle(window.location);
  const likely = scenarioConfig(isOnSlides ? 'default' : 'lesson', 1);
  // The worker's large files go first, because HTTP/1.1 would queue them behind the page's many small ones.
  await session.prefetch([likely, scenarioConfig(scenario, seed)]);
  const loads = [isLecture ? prefetchLecture : prefetchLesson, loadLinkCode];
  // The first use of each file reports its failure.
  downloads = Promise.allSettled(loads.map(fetchLate));
}

/** Resolves when the player and the shell have arrived, and at once for any other URL. */
export async function classCodeLoaded(): Promise<void> {
  await downloads;
}

/** Resolves when the opened lesson or lecture no longer needs the network for its start. */
export async function classLinkLoaded(): Promise<void> {
  if (!downloads) return;
  await downloads;
  if (useLectureMode.getState() !== 'off')
    await (await import('../lectures/lecturePlayer.ts')).slideReached();
  await new Promise<void>((resolve) => pageClock.after(SETTLE_MS, resolve));
}
