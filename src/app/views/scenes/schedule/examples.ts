import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import type { ExampleRun } from '../ExampleRun.ts';

const IMAGE = '--image=nginx:1.27';

const after = (line: string) => (trial: ExampleRun) =>
  trial.run(line, 3).then(() => trial.presses());

export default ((named) => ({
  scenario: 'default',
  steps: prepared(),
  variants: {
    one: after(`run ${named('nginx')} ${IMAGE}`),
    three: after(`create deployment ${named('web')} ${IMAGE} --replicas=3`),
    pending: after(
      `run ${named('nginx')} ${IMAGE} --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
    ),
  },
})) satisfies ExamplesOf;
