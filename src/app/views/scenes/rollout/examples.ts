import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import type { Press, ExampleRun } from '../ExampleRun.ts';
import { slowDeployment } from './slowDeployment.ts';

/** Runs each command, waits for its seconds, and takes the picture. */
async function pictures(trial: ExampleRun, ...steps: readonly (readonly [string, number])[]) {
  const presses: Press[] = [];
  for (const [line, seconds] of steps) {
    await trial.run(line, seconds);
    presses.push(...(await trial.presses()));
  }
  return presses;
}

export default ((named) => {
  const web = `deployment/${named('web')}`;
  const update = (tag: string): string => `set image ${web} web=nginx:${tag}`;
  return {
    scenario: 'small',
    steps: prepared(slowDeployment(named('web'))),
    variants: {
      rolling: (trial) => pictures(trial, [update('1.28'), 6], [`get ${web}`, 30]),
      stuck: (trial) => pictures(trial, [update('1.277'), 30], [`rollout undo ${web}`, 0.2]),
      async three(trial) {
        await trial.run(update('1.28'), 6);
        return pictures(trial, [update('1.29'), 0.2], [`rollout pause ${web}`, 1]);
      },
      async recreate(trial) {
        await trial.run(
          `patch ${web} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`,
        );
        return pictures(trial, [update('1.28'), 0.1], [`get ${web}`, 3]);
      },
      async many(trial) {
        await trial.run(`delete service ${named('web')}`);
        await trial.run(`scale ${web} --replicas=20`, 20);
        return pictures(trial, [update('1.28'), 10]);
      },
    },
  };
}) satisfies ExamplesOf;
