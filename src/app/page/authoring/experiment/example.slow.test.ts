import { expect, it } from 'vitest';
import MANUAL from '../../../../docs/writing-experiments.md?raw';
import type { Choices } from '../../../../course/lessons/experiment/Experiment.ts';
import { runExperiment } from '../../../../course/lessons/experiment/runExperiment.ts';
import {
  parseExperiment,
  SUPPLIES,
} from '../../../../tooling/testing/experiments/experimentLab.ts';
import { HostWorker } from '../../../../tooling/testing/experiments/HostWorker.ts';
import EXAMPLE from './example.yaml?raw';

it("runs the editor's example with the manual's additions", async () => {
  const [whole, control, sentences] = [...MANUAL.matchAll(/```yaml\n(.*?)```/gs)].map(
    ([, text]) => text!,
  );
  expect(whole).toBe(EXAMPLE);
  const worker = new HostWorker();
  const run = (source: string, choices: Choices) =>
    runExperiment(parseExperiment(source), choices, { ...SUPPLIES, worker });
  const failing = await run(EXAMPLE + sentences, { delay: '5' });
  expect(failing.meetsGoal).toBe(false);
  expect(failing.sentence).toContain(`Restarts so far: ${failing.measure.value}.`);
  expect((await run(EXAMPLE, { delay: '30' })).meetsGoal).toBe(true);
  const extended = EXAMPLE.replace('controls:\n', `$&${control}`);
  expect((await run(extended, { probe: 'tcp' })).meetsGoal).toBe(false);
  expect((await run(extended, { probe: 'none' })).meetsGoal).toBe(true);
});
