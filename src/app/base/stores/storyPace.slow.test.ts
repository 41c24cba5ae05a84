import i18next from 'i18next';
import { beforeAll, describe, expect, it } from 'vitest';
import { POD, PODS } from '../../../tooling/testing/HostPage.ts';
import { PASTED_APP } from '../../../tooling/testing/pastedApp.ts';
import {
  JSON_BODY,
  loadStoryTexts,
  template,
  TICK_MS,
  Viewer,
} from '../../../tooling/testing/Viewer.ts';
import { explainMessage } from '../../../help/errors/catalog.ts';
import { summaryOf } from '../story/groups.ts';
import type { Hop } from '../story/Hop.ts';
import { symptomOf } from '../story/symptomOf.ts';
import { useCluster } from './clusterStore.ts';
import { litHop, usePlayback } from './playback.ts';
import { captionMs } from './useSay.ts';

const PATCH = { 'content-type': 'application/merge-patch+json' };

const hops = (): readonly Hop[] => usePlayback.getState().story?.hops ?? [];
const codes = (): readonly string[] => hops().map((h) => h.code);

beforeAll(loadStoryTexts);

describe('Story pace', () => {
  it.each(['ko', 'en'])(
    'holds each caption for its reading time and reaches the back-off within 45 s (%s)',
    async (lang) => {
      await i18next.changeLanguage(lang);
      const v = new Viewer();
      await v.request('POST', PODS, POD);
      await v.watch(45);
      expect(v.secondsTo('BackOff')).toBeLessThan(45);
      v.captions.slice(0, -1).forEach(({ hop, ms }, i) => {
        expect(v.captions[i + 1]!.ms - ms + TICK_MS).toBeGreaterThanOrEqual(
          Math.max(1500, captionMs(hop)),
        );
      });
      const ubuntu = [...useCluster.getState().pods.values()].find((p) => p.name === 'ubuntu');
      expect(ubuntu).toMatchObject({ status: 'Completed', class: 'failed' });
      const store = hops().find((h) => h.code === 'store')!;
      expect(hops().find((h) => h.code === 'raft.commit')!.head).toBe(store.n);
      expect(codes().indexOf('work.Exited')).toBeGreaterThan(
        hops().findIndex((h) => h.verb === 'StartContainer'),
      );
    },
  );

  it('goes on through the election and the takeover of the Lease, and names the loss of the majority', async () => {
    const v = new Viewer();
    await v.watch(0.1);
    const leader = (binary: string): string =>
      Object.values(useCluster.getState().components).find(
        (c) => c.binary === binary && c.state === 'leader',
      )!.machine;
    const first = leader('etcd');
    await v.fault({ kind: 'stop', target: first, how: 'power' });
    await v.watch(16);
    expect(codes().slice(0, 2)).toEqual(['work.Stopped', 'work.Campaigns']);
    expect(v.secondsTo('is the leader for term')).toBeLessThan(15);
    await v.fault({ kind: 'stop', target: leader('kube-scheduler'), how: 'power' });
    await v.watch(5);
    expect(codes()).toContain('work.NoQuorum');
    await v.request('POST', PODS, POD);
    await v.watch(12);
    expect(hops().at(-1)).toMatchObject({ failed: true });
    expect(codes()).not.toContain('raft.commit');
    await v.fault({ kind: 'start', target: first });
    await v.watch(25);
    expect(v.secondsTo('is the leader for term')).toBeLessThan(10);
    expect(codes()).toEqual(expect.arrayContaining(['work.Elected', 'work.BecameLeader']));
  });

  it('goes on from a lost node to the eviction of its Pods', async () => {
    const v = new Viewer();
    await v.request('POST', '/apis/apps/v1/namespaces/default/deployments', template('deployment'));
    await v.watch(50);
    expect(v.secondsTo('3/3 ready')).toBeLessThan(50);
    await v.fault({ kind: 'stop', target: 'worker-1', how: 'power' });
    await v.watch(45);
    expect(v.secondsTo('as NotReady')).toBeLessThan(15);
    expect(v.secondsTo('evicted from')).toBeLessThan(45);
  });
});

it('starts a pasted application within 20 s behind one caption, and keeps its steps', async () => {
  const v = new Viewer();
  await v.apply(PASTED_APP);
  const beat = { name: 'story:idle', caption: 'story:idle', params: {}, ms: 0 } as const;
  v.director.captions.claim('summary', {
    kind: 'application',
    beats: [beat],
    onNext: () => undefined,
  });
  await v.watch(20);
  const pods = [...useCluster.getState().pods.values()].filter((p) => p.namespace === 'market');
  expect(pods.map((p) => p.class)).toEqual(Array(6).fill('good'));
  expect(hops().length).toBeGreaterThan(40);
});

describe('a file of many objects', () => {
  const object = (kind: string, name: string, rest: object) =>
    JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, ...rest });
  const web = template('deployment') as object;
  const FILE = [
    ...['a', 'b', 'c', 'd', 'e'].map((name) => object('ConfigMap', name, {})),
    ...['front', 'api'].map((name) => JSON.stringify({ ...web, metadata: { name } })),
    ...['f', 'g', 'h'].map((name) => object('Service', name, { spec: { ports: [{ port: 80 }] } })),
    ...['i', 'j', 'k'].map((name) => object('Secret', name, {})),
  ].join('\n---\n');
  const names = (): readonly string[] =>
    Object.values(useCluster.getState().objects)
      .filter((o) => o.namespace === 'default' && ['Deployment', 'Service'].includes(o.kind))
      .map((o) => o.name)
      .sort();

  it('[WO34] is one story, in which only what the caption describes is lit; one Undo drops it for good', async () => {
    const v = new Viewer();
    await v.apply(FILE);
    const lit = new Set<Hop>();
    v.onTick = () => lit.add(litHop(usePlayback.getState()) ?? hops()[0]!);
    await v.watch(45);
    const texts = v.captions.map((c) => c.text);
    expect(new Set(v.captions.map((c) => c.hop.root)).size).toBeGreaterThan(1);
    expect(texts.filter((t) => t.includes('kubectl'))).toHaveLength(2);
    expect(texts.filter((t) => t.includes('201'))).toEqual([]);
    expect(new Set(texts).size).toBe(texts.length);
    expect(v.secondsTo('is running and ready')).toBeLessThan(40);
    const strays = [...lit].filter(
      (h) => h && h.head !== h.n && summaryOf(h) !== summaryOf(hops()[h.head - 1]!),
    );
    expect(strays).toEqual([]);
    const decided = hops().filter((h) => h.code === 'work.Decided');
    expect(new Set(decided.map((h) => /\/(\w+)-/.exec(h.object)?.[1]))).toEqual(
      new Set(['front', 'api']),
    );
    expect(names()).toEqual(['api', 'f', 'front', 'g', 'h', 'kubernetes']);

    v.director.undo();
    await v.watch(40);
    expect(names()).toEqual(['kubernetes']);
    expect(usePlayback.getState()).toMatchObject({ playing: true, undone: { branch: 0 } });
    expect(useCluster.getState().past).toMatchObject({ inPast: false, branch: 1 });
  });
});

it('draws a Pod as running while the caption says so', async () => {
  const v = new Viewer();
  await v.request('POST', '/apis/apps/v1/namespaces/default/deployments', template('deployment'));
  const running = (): boolean =>
    [...useCluster.getState().pods.values()].some(
      (p) => p.namespace === 'default' && p.status === 'Running',
    );
  let captionAtFirst: string | undefined;
  v.onTick = () => void (captionAtFirst ??= running() ? v.captions.at(-1)!.text : undefined);
  await v.watch(35);
  expect(captionAtFirst).toContain('is running and ready');
});

it('does not repeat the undone story for another command', async () => {
  const v = new Viewer();
  await v.request('POST', PODS, POD);
  await v.watch(12);
  v.director.undo();
  await v.watch(0.2);
  await v.request('POST', PODS, { ...POD, spec: {} });
  await v.watch(5);
  expect(codes()).toEqual(['request.POST', 'refused.validation']);
});

it.each([
  ['pending', 'selector'],
  ['too-large', 'insufficient'],
  ['bad-image', 'pull'],
])('ends the story of %s with its failure and an explanation', async (id, reason) => {
  const v = new Viewer();
  await v.request('POST', PODS, template(id));
  // A little later, the kubelet tries the image again.
  await v.watch(21);
  const { hop } = v.captions.at(-1)!;
  expect([hop.failed, explainMessage(String(hop.params['message']))?.id]).toEqual([true, reason]);
  // Only a message gets an explanation, so none may be left while causes are hidden.
  expect(
    hops()
      .map(symptomOf)
      .filter((h) => 'message' in h.params),
  ).toEqual([]);
});

it('announces the stand-ins of a story once, and not as a failure', async () => {
  const v = new Viewer();
  const containers = [
    { name: 'a', image: 'myapp:1.0', ports: [{ containerPort: 3000 }] },
    { name: 'b', image: 'node:22', command: ['npm', 'start'] },
  ];
  await v.request('POST', PODS, { ...POD, spec: { containers } });
  await v.watch(60);
  expect(hops().filter((hop) => hop.failed || hop.code === 'event')).toEqual([]);
  expect(
    v.captions.map((c) => c.hop).filter((hop) => hop.code.startsWith('standIn')),
  ).toMatchObject([
    { code: 'standIn.image.answers', params: { played: 'myapp:1.0', ports: '3000' } },
  ]);
});

describe('a presentation', () => {
  it('lists the coming hops, and steps through each of them and back', async () => {
    const v = new Viewer();
    await v.request('POST', PODS, POD);
    await v.watch(12);
    v.director.rehearse(1, hops()[0]!.at);
    await v.watch(1);
    const all = codes();
    expect(all).toContain('work.Exited');
    for (let n = 1; n < all.length; n++) {
      expect(usePlayback.getState()).toMatchObject({ lit: n, playing: false });
      v.director.step();
      await v.watch(0.6);
    }
    expect(codes().slice(0, all.length)).toEqual(all);
    v.director.look(9);
    v.director.stepBack();
    v.director.stepBack();
    await v.watch(0.2);
    expect(usePlayback.getState().lit).toBe(7);
  });

  it('steps from a fault to its detection', async () => {
    const v = new Viewer();
    v.director.pause();
    await v.fault({ kind: 'stop', target: 'worker-1', how: 'power' });
    await v.watch(0.1);
    v.director.step();
    await v.watch(1);
    expect(v.captions.at(-1)!.hop.code).toBe('request.nodeLost');
  });
});

describe('a request that stores nothing', () => {
  let v: Viewer;
  const WEB = {
    ...POD,
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'web', image: 'nginx' }] },
  };
  const command = { spec: { containers: [{ ...WEB.spec.containers[0], command: ['true'] }] } };
  const noAccount = { ...POD, spec: { ...POD.spec, serviceAccountName: 'none' } };
  beforeAll(async () => {
    v = new Viewer();
    await v.request('POST', PODS, WEB);
    await v.watch(5);
  });

  it.each<[string, string, Parameters<Viewer['request']>]>([
    ['validation', 'podImmutable', ['PATCH', `${PODS}/web`, command, PATCH]],
    ['validation', 'required', ['POST', PODS, { ...POD, spec: {} }]],
    ['decoding', 'type', ['POST', PODS, { ...POD, spec: { containers: 1 } }]],
    ['storage', 'exists', ['POST', PODS, WEB]],
    ['storage', 'podName', ['DELETE', `${PODS}/none`]],
    ['admission', 'namespace', ['POST', '/api/v1/namespaces/none/pods', POD]],
    ['admission', 'serviceAccount', ['POST', PODS, noAccount]],
    ['authorization', 'rbac', ['POST', PODS, POD, { ...JSON_BODY, 'impersonate-user': 'guest' }]],
  ])('is refused at %s and explained as %s', async (stage, reason, request) => {
    await v.request(...request);
    await v.watch(5);
    expect(codes()).toEqual([`request.${request[0]}`, `refused.${stage}`]);
    expect(hops()[1]!.failed).toBe(true);
    expect(explainMessage(String(hops()[1]!.params['message']))?.id).toBe(reason);
  });

  it('is shown when it is a denied read', async () => {
    await v.request('GET', PODS, undefined, { 'impersonate-user': 'guest' });
    await v.watch(2);
    expect(codes()).toEqual(['refused.authorization']);
  });

  it('is not called stored when it changes nothing', async () => {
    await v.request('PATCH', `${PODS}/web`, {}, PATCH);
    await v.watch(5);
    expect(codes()).toEqual(['request.PATCH', 'answered.unchanged']);
  });
});
