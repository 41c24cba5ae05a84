import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { readExperiment } from '../../../course/lessons/experiment/readExperiment.ts';
import { runExperiment } from '../../../course/lessons/experiment/runExperiment.ts';
import { SCENE_NAMES } from '../../../protocol/sceneNames.ts';
import { experimentNamed, SUPPLIES } from '../../../tooling/testing/experiments/experimentLab.ts';
import { HostWorker } from '../../../tooling/testing/experiments/HostWorker.ts';
import { readRunPicture } from './readRunPicture.ts';
import type { SceneFacts } from '../../base/picture/SceneFacts.ts';

const supplies = { ...SUPPLIES, worker: new HostWorker(), readPicture: readRunPicture };

const kubectl = (line: string) => ({ run: `kubectl ${line}`, mayFail: true });
const WEB = [
  kubectl('create deployment web --image=nginx:1.27 --replicas=2'),
  kubectl('expose deployment web --port=80 --cluster-ip=10.96.0.80'),
  kubectl('run client --image=busybox:1.36 -- sleep 1d'),
  { wait: '15s' },
];
const CALLS = kubectl(`exec client -- sh -c 'for i in $(seq 6); do wget -qO- web; done'`);
const PROBED = `{"spec":{"template":{"spec":{"containers":[{"name":"nginx","livenessProbe":{"tcpSocket":{"port":81},"periodSeconds":2}}]}}}}`;
const LOSS = { fault: { kind: 'stop', target: '${{ leader }}', how: 'power' } };
const select = 'Service/default/web';

/** Runs one action. With `leader`, the cluster has three control planes instead of an application. */
async function run(picture: object, step: object, leader?: string, steps: object[] = WEB) {
  const source = stringify({
    id: 'test',
    question: 'What happens?',
    start: leader ? { cluster: 'default' } : { cluster: 'small', steps },
    controls: [{ id: 'mode', sets: 'mode', values: ['ipvs', 'iptables'] }],
    action: {
      label: 'Run',
      let: leader && { leader: { cel: `leaders['${leader}']` } },
      steps: [step],
    },
    duration: '25s',
    picture,
  });
  const read = readExperiment(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const result = (await runExperiment(read.value, {}, supplies)).picture!;
  expect(structuredClone(result)).toEqual(result);
  return result;
}

const SCENES = {
  schedule: [kubectl('run one --image=nginx:1.27'), { node: 'worker-1', fitting: 1 }],
  rollout: [kubectl('rollout restart deploy/web'), { state: 'done', fewestReady: 2, mostPods: 3 }],
  request: [CALLS, { sent: 6, failed: 0, lastBeat: 'reply' }],
  lookup: [CALLS, { lastBeat: 'answer' }],
  network: [CALLS, { lastBeat: 'result' }],
  write: [kubectl('create namespace team'), { lastBeat: 'answer' }, 'etcd'],
  gates: [kubectl('create namespace team --as=jane'), { code: 403, lastBeat: 'refused' }],
  reconcile: [kubectl('scale deploy/web --replicas=3'), { lastBeat: 'run' }],
  probe: [kubectl(`patch deploy/web -p '${PROBED}'`), { lastBeat: 'report' }],
  election: [LOSS, { lastBeat: 'elected' }, 'etcd'],
  lease: [LOSS, { lastBeat: 'taken' }, 'kube-scheduler'],
  even: [{ wait: '1s' }, { lastBeat: 'off' }, 'etcd'],
} as const;

describe('the picture of a run', { timeout: 60_000 }, () => {
  it.each(SCENE_NAMES)('can be the scene %s', async (scene) => {
    const [step, values, leader] = SCENES[scene];
    expect((await run({ scene }, step, leader)).values).toMatchObject(values);
  });

  it.each([
    [{ view: 'path', select }, CALLS, { mode: 'ipvs', endpoints: 2 }],
    [{ view: 'rules', select }, CALLS, { mode: 'ipvs', node: 'worker-1', lines: 3 }],
    [{ view: 'race', services: 30_000 }, CALLS, { mode: 'ipvs', ratio: 1 }],
    [
      { view: 'load', select },
      { load: '10.96.0.80', from: 'client' },
      { mode: 'ipvs', failed: 0 },
    ],
    [{ view: 'requests' }, CALLS, { sent: 6, failed: 0 }],
    [{ view: 'picks' }, CALLS, { pods: 2 }],
    [{ view: 'members', members: [2] }, CALLS, { quorum: 2, tolerated: 0 }],
  ])('can be %j', async (picture, step, values) => {
    expect((await run(picture, step)).values).toMatchObject(values);
  });

  it('never shows what only the setup did', async () => {
    const setup = [
      ...WEB,
      kubectl('rollout restart deploy/web'),
      { wait: '30s' },
      CALLS,
      { wait: '1s' },
    ];
    for (const scene of ['schedule', 'write', 'rollout', 'lookup', 'network']) {
      const { values } = await run({ scene }, kubectl('get pods'), undefined, setup);
      expect(values).toEqual({ lastBeat: 'none' });
    }
  });

  it('plays the chosen beats, and skips those that a run does not have', async () => {
    const { facts } = await run({ scene: 'request', beats: ['find', 'pick', 'fail'] }, CALLS);
    const { beats, played, resting } = facts as SceneFacts<unknown>;
    expect(played.map((i) => beats[i]!.name)).toEqual(['path:step.find', 'path:step.pick']);
    expect(resting).toBe(played[1]);
  });

  it.each([
    ['3', 'failed', -1],
    ['4', 'failed', -1],
    ['5', 'stored', 0],
  ])('of %s etcd members that lose two agrees with a write', async (members, write, spare) => {
    const { measure, values } = await runExperiment(
      experimentNamed('etcd-members'),
      { members },
      supplies,
    );
    expect([measure.value, values['spare']]).toEqual([write, spare]);
  });
});
