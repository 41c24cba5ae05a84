import i18next from 'i18next';
import { create } from 'zustand';
import type { LectureStep } from '../../../../lessons/lecture/Lecture.ts';
import { formatInstants } from '../../../../lessons/lecture/timed/instants.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { director } from '../../../base/stores/Director.ts';
import { litHop, usePlayback } from '../../../base/stores/playback.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useTraffic } from '../../../views/traffic/view/trafficStore.ts';
import { readPicture } from '../../pictures/readPicture.ts';
import { photograph } from '../lecture/photograph.tsx';
import { sceneSlides } from '../lecture/sceneSlides.ts';
import type { Slide } from '../lecture/Slide.ts';
import { hasCallouts } from './evidence/proposeEvidence.ts';
import { deckOfStep } from './preview/deckOfStep.ts';
import { pictureImage } from './preview/pictureImage.ts';
import type { RecordedMoment } from './Recording.ts';

type Shown = Pick<RecordedMoment, 'at' | 'picture'>;

/** An image of this scale is sharp in the large preview, and takes 10 to 20 kB as WebP. */
export const THUMBNAIL_SCALE = 0.75;

/** The number of thumbnails that are being drawn. */
export const useDrawings = create(() => 0);

const order: SendOrder = (sent) => session.order(sent);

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
  const reading = await readPicture(step, order, () => Promise.resolve(''));
  const hop = 'hop' in step && step.hop ? litHop(playback) : undefined;
  return { ...slide, ...(await reading.finish({})).after, hop };
}

async function photographPage({ at, picture }: Shown): Promise<Element> {
  const written = { ...picture, id: 'new', text: 'new', at: formatInstants([{ at }]) };
  const deck = deckOfStep(written, i18next.language);
  const view = { cluster: readCluster(), profiles: [] };
  const slides = [await slideOf(deck.outline[0]!.step, at)];
  return photograph({ ...deck, shown: { step: 0, slide: 0, slides, view } });
}

/** Draws the picture of a new slide as the player will, with and without its callouts. */
export async function drawThumbnail({ at, picture }: Shown) {
  const canHide = hasCallouts(picture) && useProblems.getState().length > 0;
  const pictures = canHide ? [picture, { ...picture, hide: ['all'] }] : [picture];
  // The picture is drawn from the page's cluster, which must stay at the slide's moment until then.
  const { playing } = usePlayback.getState();
  if (playing) director.pause();
  useDrawings.setState((count) => count + 1, true);
  try {
    const photos = await Promise.all(
      pictures.map((one) => photographPage({ at, picture: one })),
    ).finally(() => playing && director.play());
    const [thumbnail, bareThumbnail] = await Promise.all(
      photos.map((photo) => pictureImage(photo, THUMBNAIL_SCALE)),
    );
    return { thumbnail, bareThumbnail };
  } finally {
    useDrawings.setState((count) => count - 1, true);
  }
}
