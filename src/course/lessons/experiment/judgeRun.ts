import { josa } from '../../../protocol/josa.ts';
import type { Answers } from '../../../protocol/questions.ts';
import type { NoteTone } from '../../../protocol/timeNotes.ts';
import type { CheckResult } from '../checks.ts';
import type { Check, Text } from '../Lesson.ts';
import type { Variables } from '../variables.ts';
import { fill } from '../variables.ts';
import { checkNoteNames, checkResultNames } from './checkNames.ts';
import type { Choices, Condition, Experiment } from './Experiment.ts';
import type { ExperimentRun, PictureValues, Reading } from './ExperimentRun.ts';
import { asValue, automaticMeasure, valueText } from './measures.ts';
import { RunError } from './RunError.ts';
import type { RunWarning } from './runWarning.ts';

/** What is known at the end of a run. */
interface Ending {
  readonly choices: Choices;
  readonly vars: Variables;
  readonly recorded: Answers['trialRecording'] | undefined;
  readonly warning: RunWarning | undefined;
  readonly picture: PictureValues | undefined;
  readonly check: (check: Check) => Promise<CheckResult>;
}

type Results = Pick<ExperimentRun, 'values' | 'measure'>;

function filledText(text: Text, vars: Variables): Text {
  const filled = (one: string): string => josa(fill(one, vars));
  if (typeof text === 'string') return filled(text);
  return Object.fromEntries(Object.entries(text).map(([language, one]) => [language, filled(one)]));
}

function plainReading(value: number | string): Reading {
  return { value, outcome: value === '' ? undefined : { tone: 'neutral', says: valueText(value) } };
}

async function readMeasure(
  { measure }: Experiment,
  { recorded, picture, check }: Ending,
): Promise<Reading> {
  if (measure.check) return plainReading(asValue((await check(measure.check)).value ?? ''));
  if (measure.picture && picture && Object.hasOwn(picture.values, measure.picture))
    return plainReading(picture.values[measure.picture]!);
  if (!recorded && measure.of && measure.of !== 'outcome')
    throw new RunError('unreadable', `measure ${measure.of} needs a workload as picture.subject`);
  if (!recorded) return plainReading('');
  const { readings, explanation } = recorded;
  const name =
    measure.of === 'auto' ? automaticMeasure([readings]) : (measure.of ?? measure.picture);
  const reading = Object.entries(readings).find(([each]) => each === name)?.[1];
  return (
    reading ?? (measure.picture ? plainReading('') : { value: '', outcome: explanation.outcome })
  );
}

async function holds(
  condition: Condition,
  { values, measure }: Results,
  ending: Ending,
): Promise<boolean> {
  const { equals, atLeast, atMost, note = [], noNote = [], chosen = {} } = condition;
  const value = condition.picture ? values[condition.picture] : measure.value;
  const number = typeof value === 'number' ? value : NaN;
  const notes =
    ending.recorded?.explanation.notes.flatMap(({ kind, caseOf }) => [kind, caseOf]) ?? [];
  const fits =
    (equals === undefined || String(value) === fill(equals, ending.vars)) &&
    (atLeast === undefined || number >= atLeast) &&
    (atMost === undefined || number <= atMost) &&
    note.every((kind) => notes.includes(kind)) &&
    !noNote.some((kind) => notes.includes(kind)) &&
    Object.entries(chosen).every(([id, names]) => names.includes(ending.choices[id]!));
  if (!fits) return false;
  for (const check of condition.check ?? []) if (!(await ending.check(check)).passed) return false;
  return true;
}

async function firstThatHolds<Candidate extends { readonly when: Condition }>(
  candidates: readonly Candidate[],
  results: Results,
  ending: Ending,
) {
  for (const candidate of candidates)
    if (await holds(candidate.when, results, ending)) return candidate;
  return undefined;
}

/** A run that misses the goal is never green. */
function toneOf(own: NoteTone, meetsGoal: boolean | undefined): NoteTone {
  if (meetsGoal === undefined) return own;
  if (meetsGoal) return 'good';
  return own === 'good' || own === 'warning' ? 'warning' : 'bad';
}

/** Reads the measure of a run that has ended, and decides on its goal, its answer, its sentence and its heading. */
export async function judgeRun(
  experiment: Experiment,
  ending: Ending,
): Promise<Omit<ExperimentRun, 'time' | 'picture'>> {
  const readings = ending.recorded?.readings;
  const values: ExperimentRun['values'] = {
    ...Object.fromEntries(Object.entries(readings ?? {}).map(([name, { value }]) => [name, value])),
    ...ending.picture?.values,
  };
  if (ending.recorded) checkNoteNames(experiment, ending.recorded.noteKinds);
  if (ending.picture) checkResultNames(experiment, Object.keys(values));
  const measure = await readMeasure(experiment, ending);
  const meetsGoal =
    experiment.goal && (await holds(experiment.goal.when, { values, measure }, ending));
  const sentence = await firstThatHolds(experiment.sentences, { values, measure }, ending);
  const vars = {
    ...Object.fromEntries(Object.entries(values).map(([name, value]) => [name, valueText(value)])),
    ...ending.vars,
    value: valueText(measure.value),
  };
  const { warning } = ending;
  // A sentence that reports a failure shows that the author expects this result.
  if (warning && sentence?.tone !== 'bad' && sentence?.tone !== 'warning')
    return {
      values,
      readings,
      measure: { value: '', outcome: { tone: 'warning', says: warning.outcome } },
      heading: warning.outcome,
      meetsGoal: experiment.goal && false,
      sentence: filledText(warning.text, vars),
    };
  const answer = await firstThatHolds(
    experiment.predict?.options ?? [],
    { values, measure },
    ending,
  );
  const heading = sentence?.outcome ?? experiment.measure.text;
  const says = heading ? filledText(heading, vars) : measure.outcome?.says;
  const tone = sentence?.tone ?? toneOf(measure.outcome?.tone ?? 'neutral', meetsGoal);
  return {
    values,
    readings,
    measure: { ...measure, outcome: says ? { tone, says } : undefined },
    heading,
    meetsGoal,
    answer: answer?.id,
    sentence: sentence && filledText(sentence.text, vars),
  };
}
