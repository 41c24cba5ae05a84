import { TEMPLATES } from '../../scenarios/templates.ts';
import { neverEnds } from '../lecture/neverEnds.ts';
import type { Step } from '../Lesson.ts';
import type { Path } from '../readDocument.ts';
import { FILE_MAX, isPayload } from '../readDocument.ts';
import { stringsIn } from '../readLesson.ts';
import { variablesIn } from '../variables.ts';
import { allChoices, settingText } from './choices.ts';
import { conditionsOf } from './conditionsOf.ts';
import { descriptionMistakes } from './controlMistakes.ts';
import type { Experiment } from './Experiment.ts';
import { EXPERIMENT_LIMITS } from './Experiment.ts';
import type { Mistake } from './Mistake.ts';
import { unlessAmong } from './Mistake.ts';
import { knownResults } from './pictureMistakes.ts';
import { chosenFiles } from './variantFiles.ts';

type WrittenStep = Experiment['action']['steps'][number];

/** Returns every step that an experiment can run, with its path. */
export function writtenSteps({ start, action, controls }: Experiment) {
  const listed = (steps: readonly WrittenStep[], ...path: Path) =>
    steps.map((step, index) => ({ step, path: [...path, 'steps', index] }));
  return [
    ...listed(start.steps, 'start'),
    ...listed(action.steps, 'action'),
    ...controls.flatMap(({ values }, index) =>
      values.flatMap(({ steps = [] }, at) => listed(steps, 'controls', index, 'values', at)),
    ),
  ];
}

function* stepMistakes(experiment: Experiment): Generator<Mistake> {
  const files = [...Object.keys(chosenFiles(experiment, {})), ...TEMPLATES.map(({ id }) => id)];
  for (const { step, path } of writtenSteps(experiment)) {
    if ('control' in step) {
      if (!experiment.controls.some(({ id, sets }) => id === step.control && sets === 'steps'))
        yield [path, 'noControl', step.control];
      continue;
    }
    const { apply, run, description } = step;
    if (apply && !files.includes(apply) && variablesIn(apply).length === 0)
      yield [path, 'file', apply];
    if (run && neverEnds(run)) yield [path, 'endlessStep', run];
    if (description) yield* descriptionMistakes(description, [...path, 'description']);
  }
}

function* durationMistakes({ start, action, controls, duration }: Experiment): Generator<Mistake> {
  const waits = (steps: readonly Step[] = []): number =>
    steps.reduce((sum, { wait = 0 }) => sum + wait, 0);
  let seconds = duration;
  for (const [part, { steps }] of Object.entries({ start, action }))
    for (const [index, step] of steps.entries()) {
      const values =
        'control' in step
          ? (controls.find(({ id }) => id === step.control)?.values ?? [])
          : [{ steps: [step] }];
      seconds += Math.max(0, ...values.map((value) => waits(value.steps)));
      if (seconds <= EXPERIMENT_LIMITS.seconds) continue;
      yield [[part, 'steps', index], 'longRun', String(EXPERIMENT_LIMITS.seconds / 60)];
      return;
    }
}

/** Returns the variables that have a value by the time that a field is used. */
function variablesFor(path: Path, experiment: Experiment): readonly string[] {
  const [field] = path;
  const chosen = experiment.controls.map(({ id }) => id);
  if (field === 'question') return [];
  if (field === 'start' || field === 'lead' || field === 'real') return chosen;
  if (field === 'predict' && !path.includes('when')) return chosen;
  const early = [...chosen, ...Object.keys(experiment.action.let)];
  if (field === 'action' || field === 'controls') return early;
  return [...early, ...Object.keys(experiment.let), 'value'];
}

function* variableMistakes(experiment: Experiment): Generator<Mistake> {
  const { controls } = experiment;
  const longest = new Map(
    controls.map(({ id, values }) => [
      id,
      Math.max(...values.flatMap((value) => [value.name.length, settingText(value).length])),
    ]),
  );
  const used = new Set<string>();
  let inserted = 0;
  for (const [text, path] of stringsIn(experiment, [])) {
    // A manifest may have such references for its own purposes.
    const isData = path[0] === 'files' || isPayload(path);
    const mayCiteResults = path[0] === 'sentences' || path[0] === 'measure';
    for (const name of variablesIn(text)) {
      used.add(name);
      inserted += longest.get(name) ?? 0;
      const isResult = mayCiteResults && (knownResults(experiment)?.includes(name) ?? true);
      if (!isData && !isResult && !variablesFor(path, experiment).includes(name))
        yield [path, 'unknownVariable', name];
    }
    if (inserted <= FILE_MAX) continue;
    yield [path, 'tooLarge'];
    return;
  }
  const placed = writtenSteps(experiment).map(({ step }) => 'control' in step && step.control);
  for (const [index, { id, sets }] of controls.entries()) {
    if (sets === 'variable' && !used.has(id))
      yield [['controls', index], 'unused', `\${{ ${id} }}`];
    if (sets === 'steps' && !placed.includes(id))
      yield [['controls', index], 'unused', `- control: ${id}`];
  }
}

type Named = Readonly<Record<string, string | readonly string[]>>;

function* choiceMistakes(
  { controls }: Experiment,
  path: Path,
  named: Named = {},
): Generator<Mistake> {
  for (const [id, chosen] of Object.entries(named)) {
    const names = controls.find((control) => control.id === id)?.values.map(({ name }) => name);
    if (!names)
      yield [[...path, id], 'expected', controls.map((control) => control.id).join(' | ')];
    else for (const name of [chosen].flat()) yield* unlessAmong(name, names, [...path, id]);
  }
}

function* caseMistakes(experiment: Experiment): Generator<Mistake> {
  const { cases = [] } = experiment;
  for (const [index, { id, before, values }] of cases.entries()) {
    yield* choiceMistakes(experiment, ['cases', index, 'before'], before);
    yield* choiceMistakes(experiment, ['cases', index, 'values'], values);
    if (id && cases.findIndex((other) => other.id === id) < index)
      yield [['cases', index, 'id'], 'twice', id];
  }
}

/** Finds names of files, controls, values and variables that do not exist, and runs that would not end in time. */
export function* referenceMistakes(experiment: Experiment): Generator<Mistake> {
  const { goal, compare, predict } = experiment;
  yield* caseMistakes(experiment);
  const defaults = allChoices(experiment);
  for (const [path, choices] of [
    [['goal', 'solution'], goal?.solution],
    [['compare'], compare],
    [['predict', 'values'], predict?.values],
  ] as const) {
    yield* choiceMistakes(experiment, path, choices);
    if (choices && Object.entries(choices).every(([id, name]) => defaults[id] === name))
      yield [path, 'unchanged'];
  }
  for (const { when, path } of conditionsOf(experiment))
    yield* choiceMistakes(experiment, [...path, 'chosen'], when.chosen);
  const options = predict?.options.map(({ id }) => id) ?? [];
  for (const [index, id] of options.entries())
    if (options.indexOf(id) < index) yield [['predict', 'options', index, 'id'], 'twice', id];
  yield* stepMistakes(experiment);
  yield* durationMistakes(experiment);
  yield* variableMistakes(experiment);
}
