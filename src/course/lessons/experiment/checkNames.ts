import { suggestions } from '../../../clients/kubectl/cli/suggestions.ts';
import { variablesIn } from '../variables.ts';
import { conditionsOf } from './conditionsOf.ts';
import type { Experiment } from './Experiment.ts';
import { RunError } from './RunError.ts';

/** Results that a picture leaves out of a run without a request, a response or a scene. */
const OCCASIONAL = new Set(
  'status good lastStop mode latency code node fitting reason seconds state fewestReady mostPods sent failed retried pods'.split(
    ' ',
  ),
);

function unknownName(name: string, offered: readonly string[]): RunError {
  return new RunError('name', offered.length > 0 ? `${name} → ${offered.join(' | ')}` : name);
}

/** Throws if a condition names a kind of note that does not exist. */
export function checkNoteNames(experiment: Experiment, kinds: readonly string[]): void {
  const name = conditionsOf(experiment)
    .flatMap(({ when: { note = [], noNote = [] } }) => note.concat(noNote))
    .find((each) => !kinds.includes(each));
  if (name) throw unknownName(name, suggestions(name, kinds));
}

/** Throws if the measure, a condition or a sentence names a result that no run would have. */
export function checkResultNames(experiment: Experiment, results: readonly string[]): void {
  const { measure, sentences, controls, start, action, files } = experiment;
  const variables = new Set([
    'value',
    ...controls.map(({ id }) => id),
    ...Object.keys({ ...action.let, ...experiment.let }),
  ]);
  const texts = [measure.text, ...sentences.flatMap(({ text, outcome }) => [text, outcome])];
  // One end of a connection such as `web>db` may exist only with other values of the controls.
  const written = JSON.stringify([results, controls, start, action, files]);
  const isConnection = (name: string): boolean =>
    name.includes('>') && name.split('>').every((end) => written.includes(end));
  const name = [
    ...[measure, ...conditionsOf(experiment).map(({ when }) => when)].flatMap(
      ({ picture }) => picture ?? [],
    ),
    ...variablesIn(JSON.stringify(texts)).filter((each) => !variables.has(each)),
  ].find((each) => !results.includes(each) && !OCCASIONAL.has(each) && !isConnection(each));
  if (name) throw unknownName(name, results);
}
