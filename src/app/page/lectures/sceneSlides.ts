import type { StepOf } from '../../../course/lessons/lecture/Lecture.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import type { PictureSource } from '../../base/picture/PictureEntry.ts';
import type { SceneFacts } from '../../base/picture/SceneFacts.ts';
import { beatNames, uniqueBeatNames } from '../../base/stores/beatNames.ts';
import { loadPicture } from '../pictures/loadPicture.ts';
import { readMoment } from '../pictures/readRunPicture.ts';
import type { Slide } from './Slide.ts';

/** Returns a slide for each chosen beat of a step's scene. A single `beat` has the step's text as its sentence. */
export async function sceneSlides(
  step: StepOf<'scene'>,
  slide: Slide,
  { order, ...history }: NonNullable<PictureSource['history']> & { readonly order: SendOrder },
): Promise<readonly Slide[]> {
  const [facts] = await Promise.all([
    readMoment({ picture: filledPicture(step, slide.vars), order, action: slide, history }),
    // The captions of the beats are among its texts.
    loadPicture(step),
  ]);
  const { found, beats } = facts.facts as SceneFacts<unknown>;
  if (!found) throw new Error(`nothing has happened that the scene ${step.scene} shows`);
  const names = (step.beat ? uniqueBeatNames : beatNames)(beats);
  const wanted = step.beat ? [step.beat === 'last' ? names.at(-1) : step.beat] : step.beats;
  const chosen = [...names.keys()].filter((i) => wanted?.includes(names[i]!) ?? true);
  if (chosen.length === 0) throw new Error(`the scene has the beats ${names.join(', ')}`);
  const text = step.beat ? step.text : undefined;
  return chosen.map((beat) => ({ ...slide, text, scene: { facts, beats, beat } }));
}
