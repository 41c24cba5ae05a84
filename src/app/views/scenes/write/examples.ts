import { session } from '../../../base/session/session.ts';
import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import type { ExampleRun } from '../ExampleRun.ts';

/** Writes once, and returns the machines of the followers; the one that kubectl uses is last. */
async function followers(trial: ExampleRun): Promise<readonly string[]> {
  await trial.run('create namespace first', 1);
  const { row } = trial.story!.hops.find((hop) => hop.code === 'store')!;
  const { members, leader, asked } = (await session.order({ ask: 'replication', row }))!;
  return [...members.keys()]
    .filter((i) => i !== leader)
    .sort((a, b) => Number(a === asked) - Number(b === asked))
    .map((i) => members[i]!.machine);
}

export default ((named) => ({
  scenario: 'default',
  steps: prepared(),
  variants: {
    async majority(trial) {
      const [far = ''] = await followers(trial);
      await trial.fault({ kind: 'link', target: far, latencyMs: 100 });
      await trial.run(`create namespace ${named('team-a')}`);
      return trial.presses();
    },
    async alone(trial) {
      for (const target of await followers(trial))
        await trial.fault({ kind: 'stop', target, how: 'power' });
      await trial.run(`create namespace ${named('team-a')}`);
      return trial.presses();
    },
  },
})) satisfies ExamplesOf;
