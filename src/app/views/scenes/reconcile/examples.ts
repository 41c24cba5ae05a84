import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';

const THREE = '--image=nginx:1.27 --replicas=3';

export default ((named) => ({
  scenario: 'lesson',
  steps: prepared(),
  variants: {
    async replace(trial) {
      await trial.run(`create deployment ${named('web')} ${THREE}`, 20);
      const made = await trial.presses();
      const name = await trial.run('get pods -o jsonpath={.items[0].metadata.name}');
      await trial.run(`delete pod ${name} --wait=false`, 5);
      return [...made, ...(await trial.presses('delete', 'replace'))];
    },
    async shrink(trial) {
      await trial.run(`create deployment ${named('web')} ${THREE}`, 20);
      await trial.run(`scale deployment ${named('web')} --replicas=2`, 1);
      return trial.presses();
    },
  },
})) satisfies ExamplesOf;
