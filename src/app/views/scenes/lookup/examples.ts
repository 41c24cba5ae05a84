import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import type { ExampleRun } from '../ExampleRun.ts';

export default ((named) => {
  const [api, shop, client] = ['api', 'shop', 'client'].map(named);
  const calling = (name: string) => async (trial: ExampleRun) => {
    await trial.run(`create namespace ${shop}`, 1);
    await trial.run(`run ${api} -n ${shop} --image=nginx:1.27 --port=80 --expose`);
    await trial.run(`run ${client} --image=nicolaka/netshoot -- sleep infinity`, 60);
    await trial.run(`exec ${client} -- curl -s ${name}`);
    return trial.presses();
  };
  return {
    scenario: 'small',
    steps: prepared(),
    variants: { found: calling(`${api}.${shop}`), missing: calling(`${api}`) },
  };
}) satisfies ExamplesOf;
