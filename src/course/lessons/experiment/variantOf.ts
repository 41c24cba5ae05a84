import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import type { Dataplane } from '../../../engine/api/Dataplane.ts';
import { ALL_SCENARIOS } from '../../scenarios/scenarios.ts';
import type { Step } from '../Lesson.ts';
import { startConfig } from '../startConfig.ts';
import type { Variables } from '../variables.ts';
import { fillKnown } from '../variables.ts';
import { allChoices, chosenValue, controlVariables, settingOf, settingText } from './choices.ts';
import type { Choices, Control, Experiment, ExperimentPicture } from './Experiment.ts';
import type { VariantFiles } from './variantFiles.ts';
import { variantFiles } from './variantFiles.ts';

/** All that the controls decide about a run. Their variables are filled in; those of `let` are not. */
export interface Variant extends VariantFiles {
  /** Has every control. */
  readonly choices: Choices;
  /** The controls' variables, for checks and texts. */
  readonly vars: Variables;
  /** The scenario, workers and seed of the run that is drawn, as a link names them. */
  readonly start: Omit<Experiment['start'], 'steps'>;
  readonly config: ClusterConfig;
  /** The chosen proxy mode and image descriptions, followed by `start.steps`. */
  readonly setup: readonly Step[];
  readonly action: readonly Step[];
  readonly picture: ExperimentPicture;
}

/** Every number of control planes has a scenario with this many workers. */
const WORKERS = 3;

function filled<T>(data: T, vars: Variables): T {
  return JSON.parse(JSON.stringify(data), (_, value: unknown) =>
    typeof value === 'string' ? fillKnown(value, vars) : value,
  ) as T;
}

/** Two controls may describe one image, and a description replaces the one before it. */
function imageSteps(controls: readonly Control[], choices: Choices): readonly Step[] {
  const describing = controls.filter((control) => control.sets === 'image');
  return [...new Set(describing.map(({ image }) => image))].flatMap((image) => {
    const description = describing
      .filter((control) => control.image === image)
      .map((control) => chosenValue(control, choices))
      .flatMap((value) => (value.absent ? [] : settingText(value)))
      .join(' ');
    return description ? [{ image, description }] : [];
  });
}

/** Returns the files, cluster, steps and picture of an experiment with the chosen values. */
export function variantOf(experiment: Experiment, choices: Choices): Variant {
  const { controls, start, action } = experiment;
  const vars = controlVariables(experiment, choices);
  const setting = (sets: Control['sets'], read = settingOf): unknown => {
    const control = controls.find((each) => each.sets === sets);
    return control && read(chosenValue(control, choices));
  };
  const stepsOf = (written: Experiment['action']['steps']): readonly Step[] =>
    written.flatMap((step) => {
      if (!('control' in step)) return step;
      const control = controls.find(({ id }) => id === step.control)!;
      return chosenValue(control, choices).steps ?? [];
    });
  const mode = setting('mode', settingText) as Dataplane | undefined;
  const services = Number(setting('services', settingText) ?? 0);
  const members = Number(setting('controlPlanes', settingText) ?? 0);
  const cluster = ALL_SCENARIOS.find(
    (each) => each.controlPlanes.length === members && each.workers.length === WORKERS,
  )?.id;
  const chosenStart = {
    cluster: cluster ?? start.cluster,
    nodes: setting('nodes') ?? start.nodes,
    seed: start.seed,
  };
  const chosenSetup = [...(mode ? [{ mode }] : []), ...imageSteps(controls, choices)];
  return {
    ...variantFiles(experiment, choices),
    choices: allChoices(experiment, choices),
    vars,
    start: chosenStart,
    config: startConfig(chosenStart),
    setup: filled([...chosenSetup, ...stepsOf(start.steps)], vars),
    action: filled(stepsOf(action.steps), vars),
    picture: {
      ...filled(experiment.picture, vars),
      ...(services > 0 && { services }),
      ...(members > 0 && 'view' in experiment.picture && { members: [members] }),
    },
  };
}
