import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import { session } from '../../../base/session/session.ts';
import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import type { ExampleRun } from '../ExampleRun.ts';

const VXLAN = { do: 'podNetwork', backend: 'vxlan' } as const;

const on = (nodeName: string): string => `--overrides='${JSON.stringify({ spec: { nodeName } })}'`;

export default ((named) => {
  const [api, client] = ['api', 'client'].map(named);
  const calling =
    (node: string, ...commands: readonly ClusterCommand[]) =>
    async (trial: ExampleRun) => {
      await trial.run(`run ${api} --image=nginx:1.27 ${on(node)}`);
      await trial.run(`expose pod ${api} --port=80`);
      await trial.run(`run ${client} --image=nicolaka/netshoot ${on('worker-1')} -- sleep 1d`, 60);
      for (const command of commands) await session.order({ ask: 'command', command });
      const ip = await trial.run(`get service ${api} -o jsonpath={.spec.clusterIP}`);
      await trial.run(`exec ${client} -- curl -sm3 ${ip}`);
      return trial.presses();
    };
  return {
    scenario: 'default',
    steps: prepared(),
    variants: {
      routes: calling('worker-2'),
      sameNode: calling('worker-1'),
      blocked: calling('worker-2', VXLAN, {
        do: 'tunnelPort',
        machine: 'worker-2',
        isBlocked: true,
      }),
    },
  };
}) satisfies ExamplesOf;
