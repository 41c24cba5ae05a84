import { expect, onTestFinished, test } from 'vitest';
import type { PictureFacts } from '../../../app/base/picture/PictureEntry.ts';
import { readRunPicture } from '../../../app/page/pictures/readRunPicture.ts';
import { BUILT_IN_EXPERIMENTS } from '../../../course/lessons/experiment/builtInExperiments.ts';
import { SEEDS } from '../../../course/lessons/experiment/compareRuns.ts';
import { Comparison } from '../../../course/lessons/experiment/Comparison.ts';
import type { ComparedRun } from '../../../course/lessons/experiment/ExperimentRun.ts';
import { runExperiment } from '../../../course/lessons/experiment/runExperiment.ts';
import { sweep } from '../sweep.ts';
import { experimentNamed, stateWhen, SUPPLIES } from './experimentLab.ts';
import { ANSWERS } from './experimentAnswers.ts';
import { HostWorker } from './HostWorker.ts';

/** Their answer is that the two runs with which they open do not differ. */
const OPEN_WITH_EQUALS = ['etcd-members'];

function expectComplete({
  error,
  time,
  picture,
  outcome,
  sentence,
}: ComparedRun<PictureFacts>): void {
  expect(error).toBeUndefined();
  if (time) expect(time.recording!.pods).not.toEqual([]);
  else expect(Object.keys(Object(picture!.facts) as object)).not.toEqual([]);
  expect(outcome).toBeDefined();
  expect(sentence).toBeDefined();
  // This is what a variable without a value becomes.
  expect(JSON.stringify([outcome, sentence])).not.toContain('…');
}

test.each(BUILT_IN_EXPERIMENTS)(
  '%s has a picture, its solution or comparison makes a clear difference, and its prediction has an answer',
  async (id) => {
    const experiment = experimentNamed(id);
    const { goal, compare, predict } = experiment;
    const comparison = new Comparison(experiment, {
      ...SUPPLIES,
      readPicture: readRunPicture,
      startWorker: () => new HostWorker(),
    });
    onTestFinished(() => comparison.close());
    comparison.show({});
    expectComplete((await stateWhen(comparison)).before);
    for (const choices of [goal?.solution ?? [], compare ?? []].flat()) {
      comparison.show({}, choices);
      const { before, after, difference } = await stateWhen(comparison);
      expectComplete(after!);
      if (choices === compare && OPEN_WITH_EQUALS.includes(id)) {
        expect(after!.outcome!.tone).toBe(before.outcome!.tone);
        continue;
      }
      expect(difference).not.toBe('unclear');
      expect(after!.outcome!.says).not.toEqual(before.outcome!.says);
      if (choices !== goal?.solution) continue;
      expect(before.goalRuns).toEqual({ met: 0, of: SEEDS });
      expect(after!.goalRuns).toEqual({ met: SEEDS, of: SEEDS });
    }
    if (!predict) return;
    // This needs no run if the values are those that were shown last.
    comparison.show({}, predict.values);
    const { after } = await stateWhen(comparison, (state) => state.after!.status !== 'running');
    expectComplete(after!);
    expect(after!.answer ?? 'no option').toBe(ANSWERS[id]);
  },
);

test.each(sweep(Object.keys(ANSWERS), ['deploy']))(
  'the prediction of %s has the same answer on every seed',
  async (id) => {
    const experiment = experimentNamed(id);
    const supplies = { ...SUPPLIES, worker: new HostWorker(), readPicture: readRunPicture };
    for (let variation = 0; variation < SEEDS; variation++) {
      const run = await runExperiment(experiment, experiment.predict!.values, {
        ...supplies,
        variation,
      });
      expect(run.answer, `seed ${variation} measures ${run.measure.value}`).toBe(ANSWERS[id]);
    }
  },
);

test('one-machine does not count the copy on the dead machine before it is replaced', async () => {
  const supplies = { ...SUPPLIES, worker: new HostWorker(), readPicture: readRunPicture };
  const choices = { machines: '3', minutes: '2' };
  const run = await runExperiment(experimentNamed('one-machine'), choices, supplies);
  expect(run.measure.value).toBe(2);
  expect(run.picture!.users!.headline).toMatchObject({ is: 'failed', cause: { kind: 'notReady' } });
});

test('dead-node credits a force deletion only if it came before the replacement', async () => {
  const supplies = { ...SUPPLIES, worker: new HostWorker(), readPicture: readRunPicture };
  for (const [toleration, cause] of [
    ['30', 'A shorter toleration'],
    ['300', 'Force deletion'],
  ] as const) {
    const choices = { toleration, help: 'force' };
    const { sentence } = await runExperiment(experimentNamed('dead-node'), choices, supplies);
    expect(JSON.stringify(sentence)).toContain(cause);
  }
});
