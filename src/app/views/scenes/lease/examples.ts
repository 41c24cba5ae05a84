import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import { leaderOf } from '../ExampleRun.ts';

export default (() => ({
  scenario: 'default',
  steps: prepared(),
  variants: {
    async powerOff(trial) {
      await trial.fault(
        { kind: 'stop', target: await leaderOf('kube-scheduler'), how: 'power' },
        25,
      );
      return trial.presses();
    },
  },
})) satisfies ExamplesOf;
