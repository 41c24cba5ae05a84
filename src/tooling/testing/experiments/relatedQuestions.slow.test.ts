import { expect, test } from 'vitest';
import {
  beforeChoices,
  formatChoices,
  openingChoices,
  parseChoices,
} from '../../../app/page/experiments/linkedChoices.ts';
import { readRunPicture } from '../../../app/page/pictures/readRunPicture.ts';
import { BUILT_IN_EXPERIMENTS } from '../../../course/lessons/experiment/builtInExperiments.ts';
import { allChoices } from '../../../course/lessons/experiment/choices.ts';
import { compareRuns } from '../../../course/lessons/experiment/compareRuns.ts';
import type { Choices } from '../../../course/lessons/experiment/Experiment.ts';
import { runExperiment } from '../../../course/lessons/experiment/runExperiment.ts';
import { withCase } from '../../../course/lessons/experiment/withCase.ts';
import { sweep } from '../sweep.ts';
import { experimentNamed, SUPPLIES } from './experimentLab.ts';
import { HostWorker } from './HostWorker.ts';

const CASES = BUILT_IN_EXPERIMENTS.map(experimentNamed).flatMap((main) =>
  (main.cases ?? []).map((related) => ({ name: `${main.id}/${related.id}`, main, related })),
);

const SAMPLE = new Set(['ubuntu/crash-loop', 'service-unreachable/no-endpoints']);

/** Their answer is that the change does not help. */
const BOTH_FAIL = new Set(['deploy/grace-period']);

test.each(CASES)('$name opens with its own heading, Before and After', ({ main, related }) => {
  const experiment = withCase(main, related.id);
  const after = openingChoices(experiment);
  expect(experiment.question).toEqual(related.question);
  expect(after).toEqual(allChoices(main, related.values));
  expect(beforeChoices(experiment, after)).toEqual(allChoices(main, related.before));
  expect(after).not.toEqual(allChoices(main, related.before));
});

test.each(CASES)('$name keeps the chosen values in a shared link', ({ main, related }) => {
  const experiment = withCase(main, related.id);
  for (const chosen of [allChoices(main), openingChoices(main), allChoices(experiment)])
    expect(parseChoices(experiment, formatChoices(experiment, chosen))).toEqual(chosen);
});

test('cases without an ID, as in files of 1.2.0, never change their experiment', () => {
  const { main, related } = CASES[0]!;
  const old = { ...main, cases: [{ ...related, id: undefined }] };
  for (const id of [undefined, null, '', related.id]) expect(withCase(old, id)).toBe(old);
});

test.each(
  sweep(
    CASES,
    CASES.filter(({ name }) => SAMPLE.has(name)),
  ),
)('$name shows two different results, not two failures', async ({ name, main, related }) => {
  const supplies = { ...SUPPLIES, worker: new HostWorker(), readPicture: readRunPicture };
  const run = async (choices: Choices = {}) => ({
    choices,
    runs: [await runExperiment(main, choices, supplies)],
  });
  const { before, after = before } = compareRuns(main, [
    await run(related.before),
    await run(related.values),
  ]);
  expect(after.sentence).toBeDefined();
  expect([after.outcome, after.sentence]).not.toEqual([before.outcome, before.sentence]);
  if (!BOTH_FAIL.has(name))
    expect([before.outcome?.tone, after.outcome?.tone]).not.toEqual(['bad', 'bad']);
});
