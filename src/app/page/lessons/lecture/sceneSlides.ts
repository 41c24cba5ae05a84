import type { StepOf } from '../../../../lessons/lecture/Lecture.ts';
import { fill } from '../../../../lessons/variables.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import type { Story } from '../../../base/story/Hop.ts';
import { findScene } from '../../../views/scenes/findScene.ts';
import { beatNames, uniqueBeatNames } from '../../../base/stores/beatNames.ts';
import type { Slide } from './Slide.ts';

/** What has happened in a chapter so far, oldest first. */
interface History {
  /** Without it, the scene is read from the cluster that the page shows. */
  readonly order?: SendOrder;
  readonly stories: readonly Story[];
  readonly requests: readonly RequestPath[];
}

async function sceneOf(step: StepOf<'scene'>, slide: Slide, history: History): Promise<Scene> {
  const { ago, beat, services, later, tally } = step;
  const { requests = [] } = slide;
  const asInView = beat !== undefined || requests.length === 0;
  const scene = await findScene(
    step.scene,
    {
      story: history.stories.at(-1),
      earlier: history.stories.slice(0, -1),
      requests: asInView ? history.requests : requests,
      select: step.select && fill(step.select, slide.vars),
      at: ago === undefined ? undefined : slide.at - Math.round(ago * 1e6),
      path: { asInView, services, later, tally },
    },
    history.order,
  );
  if (!scene) throw new Error(`nothing has happened that the scene ${step.scene} shows`);
  return scene;
}

/** Returns a slide for each chosen beat of a step's scene. A single `beat` has the step's text as its sentence. */
export async function sceneSlides(
  step: StepOf<'scene'>,
  slide: Slide,
  history: History,
): Promise<readonly Slide[]> {
  const scene = await sceneOf(step, slide, history);
  const names = (step.beat ? uniqueBeatNames : beatNames)(scene.beats);
  const wanted = step.beat ? [step.beat === 'last' ? names.at(-1) : step.beat] : step.beats;
  const beats = [...names.keys()].filter((i) => wanted?.includes(names[i]!) ?? true);
  if (beats.length === 0) throw new Error(`the scene has the beats ${names.join(', ')}`);
  const text = step.beat ? step.text : undefined;
  return beats.map((beat) => ({ ...slide, text, scene: { of: scene, beat } }));
}
