import { byDataplane } from '../../../../engine/api/Dataplane.ts';
import { session } from '../../../base/session/session.ts';
import { proxyModeOrder } from '../../../base/stores/proxyModes.ts';
import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import type { ExampleRun } from '../ExampleRun.ts';

export default ((named) => ({
  scenario: 'default',
  steps: prepared(),
  variants: byDataplane((mode) => async (trial: ExampleRun) => {
    await session.order(proxyModeOrder(mode, {}));
    await trial.run(`create deployment ${named('web')} --image=nginx:1.27 --replicas=3`);
    await trial.run(`expose deployment ${named('web')} --port=80`);
    await trial.run(`run ${named('client')} --image=nicolaka/netshoot -- sleep infinity`, 60);
    const ip = await trial.run(`get service ${named('web')} -o jsonpath={.spec.clusterIP}`);
    await trial.run(`exec ${named('client')} -- curl -s ${ip}`);
    return trial.presses();
  }),
})) satisfies ExamplesOf;
