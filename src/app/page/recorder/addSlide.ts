import { create } from 'zustand';
import { loadDocuments } from '../../base/documents/loadDocuments.ts';
import { translate } from '../../base/kit/translate.ts';
import { notedScripts } from '../../base/session/scriptJournal.ts';
import { orderWithCauses } from '../../base/session/orderWithCauses.ts';
import { session } from '../../base/session/session.ts';
import { comparing } from '../../base/stores/comparing.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { isApplyStarting, untilApplyShows } from '../../panels/editor/apply/awaitApply.ts';
import { releaseMoments } from './holdMoment.ts';
import type { NewSlide } from './operations.ts';
import { newestId, withNewSlide, withRetake, withRun } from './operations.ts';
import { problemText } from './problemText.ts';
import type { ViewChoice } from './proposal/choosePicture.ts';
import { proposeSlide } from './proposeSlide.ts';
import type { MomentSlide, Take } from './Recording.ts';
import { attachThumbnails, changeRecording, currentRecording } from './recordingStore.ts';
import { recordSlide, slidesBefore } from './recordSlide.ts';
import { isSceneLost, slidePicture } from './slidePicture.ts';
import { setStripOpen } from './stripOpen.ts';
import { drawThumbnails, photographMoment } from './thumbnail.ts';
import { showNotice, useRecording } from './useRecording.ts';
import { differencesFromPage } from './differencesFromPage.ts';
import { keysInFocus } from './withSubject.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { isCurrentLoaded, loadCurrentPicture } from '../lectures/currentPicture.ts';

/** The slide that gets what the page shows: a new one at `index`, or the one with the id `retaken`. */
interface Target {
  readonly isQuestion: boolean;
  readonly index?: number | undefined;
  readonly retaken?: string;
}

/** Slides are added in the order of the presses. */
let adding: Promise<unknown> = loadDocuments();
/** Resolves when no new slide needs the page's cluster for its thumbnail. */
let photographing: Promise<unknown> = Promise.resolve();

/** The number of slides that were asked for and are not in the recording yet. */
export const usePendingSlides = create(() => 0);

function viewBehindScene(): MomentSlide['picture'] {
  const { view } = useView.getState();
  if (view === 'traffic') return { kind: 'tour', view: 'path' };
  return { kind: 'tour', ...(view === 'application' && { view }) };
}

/** What the page showed at the previous press. */
let lastPress:
  | { readonly picture: MomentSlide['picture']; readonly viewClicks: number }
  | undefined;

/** Notes a press, and returns what tells the teacher's choices since the previous one from what merely stayed. */
function choiceOf(picture: MomentSlide['picture']): ViewChoice {
  const { viewClicks } = useView.getState();
  const choice = {
    before: lastPress?.picture,
    isClicked: viewClicks > (lastPress?.viewClicks ?? 0),
  };
  lastPress = { picture, viewClicks };
  return choice;
}

/** Reads the page at once, because it may have changed when this press has its turn. */
async function capture({ isQuestion, retaken }: Target) {
  // A slide replays the page's own cluster, in which a comparison has never run.
  if (comparing.getState()) throw new Error(translate('recording:refusal.comparison'));
  // While a hop is lit, the page's clock shows its arrival, which the cluster has not reached yet.
  const at = Math.min(readTime().now, session.now);
  const problems = useProblems.getState();
  const onPage = slidePicture(at);
  const losesScene = isQuestion && onPage['kind'] === 'scene';
  const view = losesScene ? viewBehindScene() : onPage;
  const lost = losesScene ? (['question'] as const) : differencesFromPage(view);
  const sources = { order: orderWithCauses, scripts: notedScripts(), retaken };
  const choice = choiceOf(onPage);
  // A retake asks for the current view, and a better picture could answer a question.
  const proposal = proposeSlide(
    { at, picture: view },
    slidesBefore(currentRecording(), at, sources),
    { ...sources, choice: retaken || isQuestion ? undefined : choice },
  );
  const pointing = proposal.then(({ picture }) => picture);
  const photos = photographMoment(at, pointing);
  photographing = Promise.all([photographing, photos]).then(() => undefined);
  const { isReplaced, unrelated, ...shown } = await proposal;
  const { picture } = shown;
  const inFocus = await keysInFocus(picture, sources.order);
  const isFocused = picture['view'] && picture['focus'];
  const differences = [
    ...(isFocused ? (['focus'] as const) : []),
    ...(isReplaced ? (['replaced'] as const) : lost),
  ];
  return { shown: { at, ...shown }, differences, photos, problems, unrelated, inFocus } as const;
}

function newSlide({ moment, proposed }: Take, { isQuestion }: Target): NewSlide {
  if (!isQuestion) return { kind: 'moment', ...moment, ...proposed, proposed };
  const texts = { title: translate('recording:newQuestion'), text: '', explanation: '' };
  // The last command's output would often give the answer away.
  const evidence = moment.evidence && { ...moment.evidence, fields: {} };
  return { kind: 'question', ...moment, evidence, ...texts, options: ['', ''], answer: 0 };
}

/** Returns the id of the slide. Rejects with the reason if nothing was recorded. */
async function record(page: Awaited<ReturnType<typeof capture>>, target: Target): Promise<string> {
  const { index, retaken } = target;
  const isLost = await isSceneLost(page.shown);
  const before = useRecording.getState().recording;
  const take = await recordSlide(currentRecording(), page.shown, {
    order: orderWithCauses,
    scripts: notedScripts(),
    problems: page.problems,
    unrelated: page.unrelated,
    inFocus: page.inFocus,
    retaken,
  });
  if (typeof take === 'string') throw new Error(translate(`recording:refusal.${take}`));
  // The teacher has deleted a slide or used Undo in the meantime.
  if (useRecording.getState().recording?.runs !== before?.runs) return record(page, target);
  const problem = retaken
    ? changeRecording((one) => withRetake(one, retaken, take), { discards: true })
    : changeRecording((one) => withNewSlide(withRun(one, take), newSlide(take, target), index));
  if (problem) throw new Error(problemText(problem));
  void page.photos.then(drawThumbnails).then(
    (images) => images.thumbnail && attachThumbnails(take.moment, images),
    // A slide works without its thumbnail.
    () => undefined,
  );

  const recording = currentRecording();
  const id = retaken ?? newestId(recording);
  const number = recording.slides.findIndex((slide) => slide.id === id) + 1;
  if (number === 0) throw new Error(translate('recording:refusal.deleted'));
  const done = translate(retaken ? 'recording:retaken' : 'recording:added', { number });
  const remark = isLost ? 'scene' : take.remark;
  const remarks = remark ? ([remark, ...page.differences] as const) : page.differences;
  const text = [done, ...remarks.map((name) => translate(`recording:remark.${name}`))].join(' ');
  showNotice({ text, tone: remarks.length > 0 ? 'warning' : undefined });
  return id;
}

async function recordPage(target: Target): Promise<string | undefined> {
  if (isApplyStarting()) await untilApplyShows();
  while (!isCurrentLoaded()) if (!(await fetchClicked(loadCurrentPicture))) return undefined;
  usePendingSlides.setState((count) => count + 1, true);
  const page = capture(target);
  const turn = Promise.allSettled([adding, page]).then(async () => {
    try {
      return await record(await page, target);
    } catch (error) {
      const failed = translate(target.retaken ? 'recording:notRetaken' : 'recording:notAdded');
      showNotice({ text: `${failed} ${(error as Error).message}`, tone: 'error' });
      return undefined;
    } finally {
      usePendingSlides.setState((count) => count - 1, true);
      setStripOpen(true);
    }
  });
  adding = turn;
  // The slide does not wait for its photograph, but the caller may go on to replace the cluster.
  await photographing;
  return turn;
}

/** Resolves when every slide that was asked for is in the recording, and the page's cluster is free. */
export async function finishAdding(): Promise<void> {
  while (usePendingSlides.getState() > 0) await adding;
  releaseMoments();
  await photographing;
}

/** Adds what the page shows as a slide and returns its id, or says in the strip why it cannot. */
export function addSlide(index?: number): Promise<string | undefined> {
  return recordPage({ isQuestion: false, index });
}

/** Like `addSlide`, for a question about what the page shows. */
export function addQuestion(index?: number): Promise<string | undefined> {
  return recordPage({ isQuestion: true, index });
}

/** Like `addSlide`, but replaces the moment and the picture of an existing slide. */
export function retakeSlide(id: string): Promise<string | undefined> {
  const { kind } = currentRecording().slides.find((slide) => slide.id === id) ?? {};
  return recordPage({ isQuestion: kind === 'question', retaken: id });
}
