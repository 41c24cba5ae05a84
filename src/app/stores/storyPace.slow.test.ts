import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Fault } from '../../engine/api/ClusterCommand.ts';
import { HostPage, POD, PODS } from '../../testing/HostPage.ts';
import { josa } from '../i18n/josa.ts';
import { reasonOf } from '../kit/reasons.ts';
import { caption } from '../story/caption.ts';
import type { Hop } from '../story/Hop.ts';
import { useCluster } from './clusterStore.ts';
import { Director } from './Director.ts';
import { HandClock } from './HandClock.ts';
import { captionHop, usePlayback } from './playback.ts';
import { captionMs } from './useSay.ts';

const TICK_MS = 20;
const JSON_BODY = { 'content-type': 'application/json' };
const PATCH = { 'content-type': 'application/merge-patch+json' };

const read = (path: string): unknown => parse(readFileSync(new URL(path, import.meta.url), 'utf8'));
const template = (id: string): unknown => read(`../../scenarios/templates/${id}.yaml`);
const hops = (): readonly Hop[] => usePlayback.getState().story?.hops ?? [];
const codes = (): readonly string[] => hops().map((h) => h.code);

/** The real worker and director at Story pace, on a clock that the test advances. */
class Viewer {
  readonly worker = new HostPage();
  readonly clock = new HandClock();
  readonly director = new Director(this.clock, captionMs);
  /** Each caption since the last action, with the time at which it appeared. */
  captions: { hop: Hop; text: string; ms: number }[] = [];
  #ms = 0;

  constructor() {
    const { worker } = this;
    useCluster.setState({ epoch: -1 });
    this.director.connect({
      play: () => worker.send({ type: 'play', pace: 'story' }),
      pause: () => worker.send({ type: 'pause' }),
      stepHop: () => worker.order({ ask: 'step', n: 1, of: 'hop' }),
      stepEvent: () => worker.order({ ask: 'step', n: 1, of: 'event' }),
      shown: (n) => worker.send({ type: 'shown', n }),
      seek: (at) => Promise.resolve(worker.order({ ask: 'seek', at })),
      lastChange: () => Promise.resolve(worker.order({ ask: 'lastChange' })),
      recall: () => Promise.resolve(worker.order({ ask: 'trace' })),
    });
    worker.send({ type: 'traffic', background: true });
    this.director.play();
  }

  async #act(): Promise<void> {
    await this.watch(0.1);
    this.director.action();
    this.captions = [];
    this.#ms = 0;
  }

  async request(
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = JSON_BODY,
  ): Promise<void> {
    await this.#act();
    this.worker.send({ type: 'call', id: -1, method, path, body, headers });
  }

  async fault(fault: Fault): Promise<void> {
    await this.#act();
    this.worker.order({ ask: 'command', command: { do: 'fault', fault } });
  }

  /** Advances the viewer's time by `seconds`. */
  async watch(seconds: number): Promise<void> {
    for (const end = this.#ms + seconds * 1000; this.#ms < end; this.#ms += TICK_MS) {
      this.worker.slices(TICK_MS / 10);
      const frames = this.worker.frames();
      this.worker.messages.length = 0;
      for (const f of frames) this.director.receive(f);
      if (frames.some((f) => f.base)) await new Promise(setImmediate);
      this.clock.pass(TICK_MS);
      const hop = captionHop(usePlayback.getState());
      if (!hop || hop.n === this.captions.at(-1)?.hop.n) continue;
      const words = { t: i18next.getFixedT(null, 'story'), exists: i18next.exists };
      this.captions.push({ hop, text: caption(hop, words, true), ms: this.#ms });
    }
  }

  /** Returns after how many seconds the first caption with a text appeared. */
  secondsTo(text: string): number {
    return (this.captions.find((c) => c.text.includes(text))?.ms ?? Infinity) / 1000;
  }
}

beforeAll(async () => {
  const texts = (lang: string) => ({ story: read(`../story/story.${lang}.json`) as object });
  await i18next.use({ type: 'postProcessor', name: 'josa', process: josa }).init({
    lng: 'en',
    resources: { en: texts('en'), ko: texts('ko') },
    defaultNS: 'story',
    keySeparator: false,
    postProcess: ['josa'],
    interpolation: { escapeValue: false },
  });
});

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
    expect(v.secondsTo('is the leader of term')).toBeLessThan(15);
    await v.fault({ kind: 'stop', target: leader('kube-scheduler'), how: 'power' });
    await v.watch(5);
    expect(codes()).toContain('work.NoQuorum');
    await v.request('POST', PODS, POD);
    await v.watch(12);
    expect(hops().at(-1)).toMatchObject({ failed: true });
    expect(codes()).not.toContain('raft.commit');
    await v.fault({ kind: 'start', target: first });
    await v.watch(25);
    expect(v.secondsTo('is the leader of term')).toBeLessThan(10);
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
    expect(v.secondsTo('TaintManagerEviction')).toBeLessThan(45);
  });
});

it('does not repeat the undone story for another command', async () => {
  const v = new Viewer();
  await v.request('POST', PODS, POD);
  await v.watch(12);
  v.director.undo();
  await v.watch(0.2);
  await v.request('POST', PODS, { ...POD, spec: {} });
  v.director.play();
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
  await v.watch(25);
  const { hop } = v.captions.at(-1)!;
  expect([hop.failed, reasonOf(String(hop.params['message']))]).toEqual([true, reason]);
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
    ['storage', 'missing', ['DELETE', `${PODS}/none`]],
    ['admission', 'namespace', ['POST', '/api/v1/namespaces/none/pods', POD]],
    ['admission', 'missing', ['POST', PODS, noAccount]],
    ['authorization', 'rbac', ['POST', PODS, POD, { ...JSON_BODY, 'impersonate-user': 'guest' }]],
  ])('is refused at %s and explained as %s', async (stage, reason, request) => {
    await v.request(...request);
    await v.watch(5);
    expect(codes()).toEqual([`request.${request[0]}`, `refused.${stage}`]);
    expect(hops()[1]!.failed).toBe(true);
    expect(reasonOf(String(hops()[1]!.params['message']))).toBe(reason);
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
