import i18next from 'i18next';
import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { formatInstants } from '../../../course/lessons/lecture/timed/instants.ts';
import { orderWithCauses as order } from '../../base/session/orderWithCauses.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { litHop, usePlayback } from '../../base/stores/playback.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useTraffic } from '../../views/traffic/view/trafficStore.ts';
import { photograph } from '../lectures/photograph.tsx';
import { isDrawn } from '../../base/kit/drawn.ts';
import { sceneSlides } from '../lectures/sceneSlides.ts';
import type { Slide } from '../lectures/Slide.ts';
import { holdMoment } from './holdMoment.ts';
import { deckOfStep } from './preview/deckOfStep.ts';
import { pictureImage } from './preview/pictureImage.ts';
import type { RecordedMoment } from './Recording.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import { loadEntry, traitsOf } from '../pictures/pictureTable.ts';
import { loadDrawing } from '../lectures/showSlides.ts';
import { factsOf, readSlide } from '../lectures/slideFacts.ts';

type Shown = Pick<RecordedMoment, 'at' | 'picture'>;

/** An image of this scale is sharp in the large preview, and takes 10 to 35 kB as WebP. */
export const THUMBNAIL_SCALE = 0.75;

/** A photograph that was interrupted arrives within this time. */
const HANDOVER_MS = 500;

/** Reads from the page what the player would get from a replay. */
async function slideOf(step: LectureStep, at: number): Promise<Slide> {
  const slide = { at, vars: {}, text: step.text };
  const playback = usePlayback.getState();
  if (step.kind === 'scene') {
    const { request } = useTraffic.getState();
    const stories = playback.story ? [playback.story] : [];
    return (
      await sceneSlides(step, slide, { order, stories, requests: request ? [request] : [] })
    )[0]!;
  }
  if (!('view' in step)) return slide;
  const ended = await (
    await loadEntry(step)
  ).end?.({ picture: filledPicture(step, {}), order, before: undefined });
  return { ...slide, ...ended, hop: 'hop' in step && step.hop ? litHop(playback) : undefined };
}

async function photographPage({ at, picture }: Shown, signal: AbortSignal): Promise<Element> {
  const written = { ...picture, id: 'new', text: 'new', at: formatInstants([{ at }]) };
  const deck = deckOfStep(written, i18next.language);
  const { step } = deck.outline[0]!;
  const { parts } = deck.lecture.chapters[0]!;
  const view = { cluster: readCluster() };
  const slides = [await slideOf(step, at)];
  await Promise.all([
    readSlide(slides[0]!, { step, parts }, { ...view, order }),
    loadDrawing(step),
  ]);
  const facts = factsOf(slides[0]!);
  if (facts instanceof Error) throw facts;
  signal.throwIfAborted();
  return photograph({ ...deck, shown: { step: 0, slide: 0, slides, view } }, signal);
}

/** Photographs a new slide as the player will draw it, with and without its callouts. Returns no photos if the moment passes first. */
export async function photographMoment(
  at: number,
  pointing: Promise<Shown['picture']>,
): Promise<readonly Element[]> {
  const hold = holdMoment(at);
  const { signal } = hold;
  const take = async (): Promise<Element[]> => {
    const picture = await pointing;
    const canHide = traitsOf(picture).drawsProblems && useProblems.getState().length > 0;
    const bare = { ...picture, hide: [picture['hide'] ?? [], 'all'].flat() };
    const pictures = canHide ? [picture, bare] : [picture];
    return Promise.all(pictures.map((one) => photographPage({ at, picture: one }, signal)));
  };
  // A picture may still be waiting for its code or for the worker.
  const givenUp = new Promise<Element[]>((resolve) => {
    signal.addEventListener('abort', () => pageClock.after(HANDOVER_MS, () => resolve([])));
  });
  const photos = await Promise.race([take().catch(() => []), givenUp]);
  hold.abort();
  return photos.every(isDrawn) ? photos : [];
}

/** Turns the photos of a moment into images. This no longer needs the cluster. */
export async function drawThumbnails([whole, bare]: readonly Element[]) {
  return {
    thumbnail: whole && (await pictureImage(whole, THUMBNAIL_SCALE)),
    bareThumbnail: bare && (await pictureImage(bare, THUMBNAIL_SCALE)),
  };
}
