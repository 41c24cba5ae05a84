import * as v from 'valibot';
import { LECTURE_STEP } from '../../../course/lessons/lecture/Lecture.ts';
import { orderWithCauses } from '../../base/session/orderWithCauses.ts';
import { captionHop, litHop, usePlayback } from '../../base/stores/playback.ts';
import { loadDefinition } from '../../views/scenes/SceneEntry.ts';
import { currentPicture } from '../lectures/currentPicture.ts';
import { HOP_NAMES } from '../lectures/hopNames.ts';
import { sceneSlides } from '../lectures/sceneSlides.ts';
import type { MomentSlide } from './Recording.ts';
import { useOutdatedHop } from '../../base/stores/outdatedHop.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

/** An older hop is no longer what the map is about, µs. */
const HOP_AGE_MAX_US = 1e6;

/** Returns the picture fields for what the page shows, with the hop that is lit on the map. */
export function slidePicture(at: number): MomentSlide['picture'] {
  const picture: MomentSlide['picture'] = { ...currentPicture(at) };
  const playback = usePlayback.getState();
  const lit = captionHop(playback) === useOutdatedHop.getState() ? undefined : litHop(playback);
  if (!traitsOf(picture).drawsHops || !lit) return picture;
  // A failure leaves no other trace on the map, however long the teacher takes to add the slide.
  if (HOP_NAMES.rejection(lit)) return { ...picture, hop: 'rejection' };
  if (lit.failed && !playback.playing) return { ...picture, hop: 'failure' };
  if (at - lit.at > HOP_AGE_MAX_US) return picture;
  const [hop] = Object.entries(HOP_NAMES).find(([, is]) => is(lit)) ?? [];
  return { ...picture, ...(hop && { hop }) };
}

/** Looks for a slide's scene as a lecture will, and returns whether that fails. */
export async function isSceneLost({ picture, at }: Pick<MomentSlide, 'picture' | 'at'>) {
  const read = v.safeParse(LECTURE_STEP, { ...picture, id: 'new', text: 'new' });
  const step = read.success ? read.output : undefined;
  // The Traffic view's scenes come from recorded requests, and not from a story.
  if (step?.kind !== 'scene' || (await loadDefinition(step.scene)).view === 'traffic') return false;
  const { story } = usePlayback.getState();
  return sceneSlides(
    step,
    { at, vars: {} },
    { order: orderWithCauses, stories: story ? [story] : [], requests: [] },
  ).then(
    () => false,
    () => true,
  );
}
