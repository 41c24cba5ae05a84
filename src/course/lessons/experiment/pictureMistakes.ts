import { conditionsOf } from './conditionsOf.ts';
import type { Experiment } from './Experiment.ts';
import { MEASURE_NAMES } from './Experiment.ts';
import type { Mistake } from './Mistake.ts';
import { unlessAmong } from './Mistake.ts';

/** Returns whether a picture is Over time, which the runner records itself. */
export function showsTime(picture: Experiment['picture']): boolean {
  return 'show' in picture && picture.show === 'time';
}

/** Returns the results that an experiment can name. Other pictures than Over time add theirs during the run. */
export function knownResults({ picture }: Experiment): readonly string[] | undefined {
  if (!showsTime(picture)) return undefined;
  return MEASURE_NAMES.filter((name) => name !== 'auto' && name !== 'outcome');
}

/** Finds measures and conditions that have nothing to read. */
export function* pictureMistakes(experiment: Experiment): Generator<Mistake> {
  const { picture, measure } = experiment;
  const results = knownResults(experiment);
  const subject = ('subject' in picture ? picture.subject : undefined) ?? picture.select;
  const conditions = conditionsOf(experiment);
  const readsNotes = conditions.some(({ when }) => when.note ?? when.noNote);
  if (results ?? (readsNotes || (measure.of && measure.of !== 'outcome'))) {
    if (!subject) yield [['picture'], 'missing', 'scene' in picture ? 'select' : 'subject'];
    else if (!/\$\{\{|^Node\/|^[A-Z]\w+\/[^/]+\/./.test(subject))
      yield [['picture', 'subject'], 'expected', 'Deployment/default/web, Node/worker-1 …'];
  }
  if (results && measure.picture)
    yield* unlessAmong(measure.picture, results, ['measure', 'picture']);
  for (const { when, path } of conditions) {
    const compares = (when.equals ?? when.atLeast ?? when.atMost) !== undefined;
    if (compares && !when.picture && measure.of === 'outcome') yield [path, 'missing', 'measure'];
    if (results && when.picture) yield* unlessAmong(when.picture, results, [...path, 'picture']);
  }
}
