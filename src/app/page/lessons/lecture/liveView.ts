import type {
  Lecture,
  LectureStep,
  PicturedStep,
  StepOf,
} from '../../../../lessons/lecture/Lecture.ts';
import type { ExperimentPicture } from '../../../../lessons/experiment/Experiment.ts';
import type { ViewFields } from '../../../base/picture/ViewProps.ts';
import type { OutlineEntry } from '../../../../lessons/lecture/outline.ts';
import { fill } from '../../../../lessons/variables.ts';
import { SCENES } from '../../../views/scenes/registry.ts';
import { drawJourney } from '../../../views/application/request/requestStore.ts';
import { filledPicture } from '../../../base/picture/filledPicture.ts';
import type { Slide } from './Slide.ts';
import { navigate } from '../../../base/screen/navigate.ts';
import { currentScreen } from '../../../base/screen/currentScreen.ts';
import { FIRST_SCREEN, pickFields, viewFields } from '../../../base/screen/screenFields.ts';
import type { Screen } from '../../../base/screen/Screen.ts';
import type { Variables } from '../../../../lessons/variables.ts';
import { timeSettingsOf } from '../../../base/picture/timeSettingsOf.ts';

/** Where the page shows the subject of each picture, if that is not the Cluster view. */
const SCREENS: Partial<Record<PicturedStep['view'], Partial<Screen>>> = {
  controlplane: { panel: 'controlplane' },
  application: { view: 'application' },
  objects: { view: 'application' },
  service: { view: 'application' },
  requests: { view: 'traffic' },
  picks: { view: 'traffic' },
  path: { view: 'traffic' },
  rules: { view: 'traffic', rules: true },
  race: { view: 'traffic', tab: 'race' },
  load: { view: 'traffic', tab: 'load' },
};

function screenOfPicture(step: ViewFields): Partial<Screen> {
  const { select = '', inside, namespace = '', details, system = false, cell = '', access } = step;
  const place = SCREENS[step.view];
  if (place?.view === 'traffic')
    return { ...place, ...(step.backend && { backend: step.backend }) };
  if (!place?.view) return { ...place, select, namespace, system, ...(details && { details }) };
  const show = inside ? 'pod' : step.show === 'workers' ? 'diagram' : (step.show ?? 'diagram');
  const subject = show === 'matrix' ? namespace : (inside ?? step.subject ?? '');
  if (show === 'time') return { ...place, select, show, subject, ...timeSettingsOf(step) };
  return { ...place, select, show, subject, cell, unfold: namespace, ...(access && { access }) };
}

function screenOfScene(
  { scene, select }: Pick<StepOf<'scene'>, 'scene' | 'select'>,
  vars: Variables,
): Partial<Screen> {
  const { view = 'cluster', leg = 'service' } = SCENES[scene];
  return { view, leg, ...(scene === 'rollout' && select && { rollout: fill(select, vars) }) };
}

/** Returns the screen of the page that has the subject of a step's picture. */
export function screenOfStep(step: LectureStep, vars: Variables): Partial<Screen> {
  return {
    ...pickFields(FIRST_SCREEN, ['view', 'tab', 'leg', 'show', 'rollout']),
    ...('do' in step && { services: step.services ?? 0 }),
    ...('view' in step && screenOfPicture(filledPicture(step, vars))),
    ...(step.kind === 'scene' && screenOfScene(step, vars)),
  };
}

/** Returns the screen of the page that has the subject of an experiment's picture. */
export function screenOfExperiment(picture: ExperimentPicture): Partial<Screen> {
  const services = picture.services ?? 0;
  if ('view' in picture) {
    const screen = { services, ...screenOfPicture(filledPicture(picture, {})) };
    return picture.view === 'terminal' ? { ...screen, panel: 'terminal' } : screen;
  }
  const screen = { services, ...screenOfScene(picture, {}) };
  return screen.view === 'cluster' ? { ...screen, scene: picture.scene } : screen;
}

/** Draws a slide's request in the live page. Call it after the seek, which removes requests. */
export function showRequestOf({ journey }: Slide): void {
  if (journey) drawJourney(journey, journey.stops.length - 1);
}

/** Returns a function that gives the user back what the page shows now. */
export function rememberView(): () => void {
  const screen = viewFields(currentScreen());
  return () => navigate(screen);
}

/** Returns the name of a step's file, or else of the last one that its chapter has shown or applied. */
export function fileAt(
  { chapters }: Lecture,
  { chapter, index }: OutlineEntry,
): string | undefined {
  const names = chapters[chapter]!.steps.slice(0, index + 1).flatMap((step) =>
    'do' in step
      ? [...step.do.map(({ apply }) => apply), 'file' in step ? step.file : undefined]
      : [],
  );
  return names.findLast((name) => name !== undefined);
}
