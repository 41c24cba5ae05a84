import { expect, it } from 'vitest';
import { decodeShare, encodeShare } from '../../app/base/link/shareCode.ts';
import { sharedRunOf } from '../../app/panels/share/makeShare.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import type { ClusterCommand } from '../../engine/api/ClusterCommand.ts';
import { DATAPLANES } from '../../engine/api/Dataplane.ts';
import { findRestoreDifference } from '../../tooling/testing/findRestoreDifference.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';

/** Only `serve` sends the others, and its cluster is not shared. */
type Shared = Exclude<ClusterCommand['do'], 'compact' | 'resume'>;

/** A line of the terminal, or a command without its name. */
type Use<Name> = string | Omit<Extract<ClusterCommand, { do: Name }>, 'do'>;

const machine = 'worker-1';
const curl = ['curl', 'http://web.default/'];
const watch = { do: 'request', method: 'GET', path: '/api/v1/pods' } as const;

/** The type checker asks for a row for each new command. */
const USES: { readonly [Name in Shared]: readonly Use<Name>[] } = {
  request: [
    'kubectl create deployment web --image=nginx --replicas=3',
    // The names of these Services sort before those of the boot.
    'kubectl expose deployment web --port=80 --type=NodePort',
    'kubectl expose deployment web --port=80 --name=api --session-affinity=ClientIP',
    'kubectl run client --image=nicolaka/netshoot -- sleep infinity; sleep 20',
  ],
  open: [{ request: { ...watch, query: { watch: 'true' } } }],
  clearRules: [{ machine }],
  load: [{ command: curl, perSecond: 2, pod: 'default/client' }],
  proxyMode: DATAPLANES.flatMap((mode, i) => [
    { mode },
    `kubectl scale deployment web --replicas=${2 + (i % 2)}`,
    `kubectl create service clusterip a${i} --tcp=80`,
  ]),
  traffic: [{ from: { at: 'pod', name: 'default/client' }, command: curl }],
  podNetwork: [{ backend: 'vxlan' }],
  tunnelPort: [{ machine, isBlocked: true }],
  stopLoad: [{}],
  configureScheduler: [
    {
      configuration: {
        apiVersion: 'kubescheduler.config.k8s.io/v1',
        kind: 'KubeSchedulerConfiguration',
        percentageOfNodesToScore: 50,
      },
    },
  ],
  describeImage: [
    { image: 'acme/shop:1', description: 'exit=1' },
    'kubectl run s --image=acme/shop:1',
  ],
  addWorker: [{}],
  resizeMachine: [{ machine, cpu: 6 }],
  writeFile: [`ssh ${machine} 'echo text > /tmp/file'`],
  reloadUnits: [{ machine }],
  break: [{ step: 'begin', fault: 'kubelet-stopped', machine }],
  fault: [
    { fault: { kind: 'link', target: machine, latencyMs: 20, lossPercent: 10 } },
    { fault: { kind: 'restart', target: 'cp-1', how: 'power' } },
    'sleep 20',
  ],
  kubeadm: ['ssh worker-2 kubeadm reset --force'],
  removeWorker: [{ machine: 'worker-3' }],
  cancel: [{ ticket: 1 }],
};

/** Opens a world's share code in its place, and expects the same state. Returns the input. */
async function reopenShared(world: LessonWorld) {
  const moment = await world.order({ ask: 'sharedMoment' });
  const shared = { ...sharedRunOf(moment), selected: '', file: { name: '', text: '' } };
  const { commands, scenario, seed } = await decodeShare(await encodeShare(shared));
  const input = { ...moment.input, config: scenarioConfig(scenario, seed), commands };
  expect(await world.order({ ask: 'start', config: input.config, input })).toEqual({
    at: input.until.at,
    hash: moment.hash,
  });
  expect(findRestoreDifference(input, 250)).toBeUndefined();
  return input;
}

it('[WO130] [WO131] shares every command, and no result depends on where the cluster was restored', async () => {
  const world = new LessonWorld();
  world.boot({ cluster: 'lesson', seed: 1 });
  for (const [name, uses] of Object.entries(USES))
    for (const use of uses) {
      if (typeof use === 'string')
        expect([use, await world.run(use)]).toMatchObject([use, { ok: true }]);
      else await world.order({ ask: 'command', command: { do: name, ...use } as ClusterCommand });
      await world.advance(2);
    }
  const { commands } = await reopenShared(world);
  expect(new Set(commands.map(({ command }) => command.do))).toEqual(new Set(Object.keys(USES)));
});

it('[BO5] shares and restores a cluster without kube-proxy, which then gets a mode', async () => {
  const world = new LessonWorld();
  world.boot({ cluster: 'no-proxy', seed: 1 });
  await world.advance(5);
  await world.order({ ask: 'command', command: { do: 'proxyMode', mode: 'ebpf' } });
  expect((await reopenShared(world)).config.kubeProxy).toBe(false);
});
