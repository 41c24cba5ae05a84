import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { Lecturer } from '../../../tooling/testing/Lecturer.ts';
import { podWith, specWith, workloadWith } from '../../../tooling/testing/SchedulingLab.ts';
import { session } from '../session/session.ts';
import { readCluster } from './clusterStore.ts';
import { director } from './Director.ts';
import { useOpenItem } from '../item/itemStore.ts';
import { replayStory } from './replay.ts';
import { useView } from './viewStore.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const HOST = 'kubernetes.io/hostname';
const TERM = { topologyKey: HOST, labelSelector: { matchLabels: { app: 'web' } } };
const ON_FIRST = { matchExpressions: [{ key: HOST, operator: 'In', values: ['worker-1'] }] };
const APART = { affinity: { podAntiAffinity: { [REQUIRED]: [TERM] } } };
const LIKES_FIRST = {
  affinity: { nodeAffinity: { [PREFERRED]: [{ weight: 50, preference: ON_FIRST }] } },
};
const COMMON = ['authenticates', 'etcd', 'unscheduled', 'rules out', 'highest score', 'sandbox'];

const lecturer = new Lecturer();
const web = (more = {}) => workloadWith('web', 4, specWith({}, more));
const pod = (more = {}, container = {}) => podWith('solo', specWith({}, more, container));
const story = (): string => lecturer.captions.join('\n');
const commonTold = (): string[] => COMMON.filter((words) => story().includes(words));
const podNames = (): string[] =>
  [...readCluster().pods.values()].filter((p) => p.namespace === 'default').map((p) => p.name);

async function watchUntil(words: string): Promise<void> {
  await lecturer.watch(60, () => story().includes(words));
  expect(story()).toContain(words);
}

beforeAll(async () => {
  await lecturer.start();
  lecturer.apply(pod());
  await watchUntil('is running');
  expect(commonTold()).toEqual(COMMON);
});

beforeEach(() => lecturer.start());

describe('after the first story', () => {
  const spread = { ...TERM, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' };
  const avoids = { podAntiAffinity: { [PREFERRED]: [{ weight: 1, podAffinityTerm: TERM }] } };

  it.each([
    ['anti-affinity', web(APART)],
    ['spread', web({ topologySpreadConstraints: [spread] })],
    ['Pod affinity', web({ affinity: { podAffinity: { [REQUIRED]: [TERM] } } })],
    ['Preferred anti-affinity', web({ affinity: avoids })],
    ['Preferred node affinity', pod(LIKES_FIRST)],
    ['hostname=worker-2', pod({ nodeSelector: { [HOST]: 'worker-2' } })],
    ['disk=ssd', web({ nodeSelector: { disk: 'ssd' } })],
    ['tolerates', pod({ tolerations: [{ operator: 'Exists' }] })],
    ['tolerates', pod({ tolerations: [{ operator: 'Exists' }], nodeSelector: { [HOST]: 'cp-1' } })],
    ['host port', pod({}, { ports: [{ containerPort: 80, hostPort: 80 }] })],
    ['more CPU', podWith('solo', specWith({ cpu: '50' }))],
    ['Failed', pod({}, { image: 'ngnix' })],
    ['exits', pod({}, { image: 'ubuntu' })],
  ])('an Apply says "%s" within three captions', async (words, manifest) => {
    lecturer.apply(manifest);
    await watchUntil(words);
    expect(lecturer.captions.length, story()).toBeLessThanOrEqual(3);
  });

  it('Watch all steps tells the steps that were skipped', async () => {
    lecturer.apply(pod());
    await watchUntil('is running');
    expect(commonTold()).toEqual([]);
    replayStory();
    await watchUntil('sandbox');
    expect(commonTold()).toEqual(COMMON);
  });

  it('an Apply during a replay keeps the rest of the replayed file', async () => {
    lecturer.apply(podWith('first', specWith({})), podWith('last', specWith({})));
    await watchUntil('is running');
    replayStory();
    await watchUntil('authenticates');
    lecturer.apply(pod());
    await watchUntil('solo is running');
    expect(lecturer.captions[0]).toContain('create Pod default/solo');
    expect(podNames().sort()).toEqual(['first', 'last', 'solo']);
  });

  it('Step tells everything', async () => {
    director.pause();
    lecturer.apply(pod());
    for (let press = 0; press < 20; press++) {
      await lecturer.watch(1);
      director.step();
    }
    expect(commonTold()).toEqual(COMMON);
  });

  it.each([
    ['a presentation', (presenting: boolean) => useView.setState({ presenting })],
    ['a lesson', (isOn: boolean) => useOpenItem.setState({ item: isOn ? 'lesson' : 'playground' })],
  ])('%s tells everything', async (_, setOpen) => {
    setOpen(true);
    lecturer.apply(pod());
    await watchUntil('is running');
    setOpen(false);
    expect(commonTold()).toEqual(COMMON);
  });
});

describe.each(['create Deployment', 'is assigned', 'No node fits'])('at "%s"', (words) => {
  beforeEach(async () => {
    const last = podWith('last', specWith({}));
    lecturer.apply(web(APART), podWith('next', specWith({})), last);
    await watchUntil(words);
  });

  it('another Apply starts its own story, loses no object, and has its own Undo', async () => {
    const from = session.now;
    lecturer.apply(pod(LIKES_FIRST));
    await lecturer.watch(3, () => story().includes('solo'));
    expect(lecturer.captions).toEqual(['kubectl asks the API server to create Pod default/solo.']);
    expect(session.now - from).toBeLessThan(1e6);
    await watchUntil('solo is running');
    expect(lecturer.captions[1]).toContain('Preferred node affinity');
    expect(story()).not.toContain('web');
    director.undo();
    await lecturer.watch(5);
    expect(
      podNames()
        .filter((name) => !name.startsWith('web'))
        .sort(),
    ).toEqual(['last', 'next']);
  });

  it('a command starts its own story', async () => {
    await lecturer.run('kubectl create configmap mine');
    expect(lecturer.captions[0]).toContain('ConfigMap default/mine');
  });

  it('reads return at once and leave the story playing', async () => {
    for (const what of ['pods', 'all', 'nodes', 'pods'])
      expect(await lecturer.run(`kubectl get ${what}`)).toBeLessThan(1.5);
    await watchUntil('is running');
    expect(story()).toMatch(/create Deployment.*is assigned.*second Pod.*No node fits/s);
    director.undo();
    await lecturer.watch(2);
    expect(podNames()).toEqual([]);
  });
});

it('a command does not wait for captions while the user types the next one', async () => {
  lecturer.apply(pod(), podWith('other', specWith({})));
  await lecturer.watch(20);
  expect(await lecturer.run('kubectl delete pod solo')).toBeGreaterThan(5);
  const release = director.hurry();
  expect(await lecturer.run('kubectl delete pod other')).toBeLessThan(2);
  release();
  expect(lecturer.captions).toEqual(['kubectl asks the API server to delete Pod default/other.']);
});
