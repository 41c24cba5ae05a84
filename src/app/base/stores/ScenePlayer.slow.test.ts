import { beforeAll, describe, expect, it } from 'vitest';
import { PODS } from '../../../tooling/testing/HostPage.ts';
import { loadStoryTexts, template, Viewer } from '../../../tooling/testing/Viewer.ts';
import { litHop, usePlayback } from './playback.ts';
import type { Scene } from './Scene.ts';
import { showClaim, useScene } from './sceneStore.ts';
import { showView } from './viewStore.ts';

const BEAT_MS = 2000;
const COVERED = ['request.binding', 'storeAgain', 'watch.kubelet'];

/** Returns a viewer of a Pod's story, in which the scheduler's hop has a scene of three beats. */
async function viewer(more: Partial<Scene> = {}): Promise<Viewer> {
  const v = new Viewer();
  const beat = { name: 'story:idle', caption: 'story:idle', params: {}, ms: BEAT_MS } as const;
  const scene = { kind: 'test', beats: [beat, beat, beat], ...more };
  v.director.scenes.connect((hop) =>
    hop.code === 'work.Decided'
      ? { load: () => Promise.resolve(scene), covers: (h) => COVERED.includes(h.code) }
      : undefined,
  );
  showClaim();
  await v.request('POST', PODS, template('nginx'));
  return v;
}

function shown(): string {
  const { scene, beat } = useScene.getState();
  const hop = litHop(usePlayback.getState());
  return scene ? `beat ${beat}` : ((hop?.code.startsWith('call.') ? hop.verb : hop?.code) ?? '');
}

/** Returns what is shown during `seconds`, with its duration in seconds. */
async function watched(v: Viewer, seconds: number): Promise<Map<string, number>> {
  const times = new Map<string, number>();
  v.onTick = () => void times.set(shown(), (times.get(shown()) ?? 0) + 0.02);
  await v.watch(seconds);
  return times;
}

beforeAll(loadStoryTexts);

describe("a view's scene", () => {
  it('keeps the caption while a story runs to its end, and passes on a press after its last beat', async () => {
    const v = await viewer();
    const beat = { name: 'story:idle', caption: 'story:idle', params: {}, ms: BEAT_MS } as const;
    let presses = 0;
    const release = v.director.captions.claim('path', {
      kind: 'path',
      beats: [beat, beat],
      onNext: () => presses++,
    });
    v.director.action();
    expect([...(await watched(v, 8)).keys()]).toEqual(['beat 0', 'beat 1']);
    const { story, shown: hops } = usePlayback.getState();
    expect(story?.hops.map((h) => h.verb)).toContain('StartContainer');
    expect(hops).toBe(story?.hops.length);
    v.director.stepBack();
    expect(shown()).toBe('beat 0');
    v.director.step();
    v.director.step();
    expect([shown(), presses]).toEqual(['beat 1', 1]);
    release();
    expect(useScene.getState().scene).toBeUndefined();
  });
});

describe('a scene', () => {
  it('plays its beats at Story pace in place of the hops that it covers', async () => {
    const times = await watched(await viewer(), 20);
    const order = [...times.keys()];
    expect(order.slice(order.indexOf('watch.kube-scheduler') + 1).slice(0, 4)).toEqual([
      'beat 0',
      'beat 1',
      'beat 2',
      'RunPodSandbox',
    ]);
    expect(times.get('beat 1')).toBeCloseTo(BEAT_MS / 1000, 1);
  });

  it('takes one press for each beat, forwards and back', async () => {
    const v = await viewer();
    await v.watch(3);
    v.director.rehearse(7, usePlayback.getState().story!.hops[0]!.at);
    await v.watch(1);
    const { hops } = usePlayback.getState().story!;
    v.director.look(hops.find((h) => h.code === 'watch.kube-scheduler')!.n);
    await v.watch(0.2);
    const press = async (key: 'step' | 'stepBack', times: number): Promise<string[]> => {
      const seen = [];
      for (let i = 0; i < times; i++) {
        v.director[key]();
        await v.watch(3);
        seen.push(shown());
      }
      return seen;
    };
    expect(await press('step', 4)).toEqual(['beat 0', 'beat 1', 'beat 2', 'request.status']);
    expect(await press('stepBack', 4)).toEqual([
      'beat 2',
      'beat 1',
      'beat 0',
      'watch.kube-scheduler',
    ]);
  });

  it('that the user opened stays open when a script moves the clock', async () => {
    const v = await viewer();
    await v.watch(1);
    v.director.pause();
    const beats = [{ name: 'story:idle', caption: 'story:idle', params: {}, ms: BEAT_MS } as const];
    v.director.scenes.open(() => Promise.resolve({ kind: 'test', beats }));
    v.worker.send({ type: 'order', id: -2, order: { ask: 'advance', us: 10e6 } });
    await v.watch(0.5);
    expect(usePlayback.getState().shown).toBeGreaterThan(10);
    expect(shown()).toBe('beat 0');
  });

  it('stops the clock while it covers the map, also after Pause and Play', async () => {
    const v = await viewer();
    await v.watch(9);
    const now = v.worker.order({ ask: 'now' });
    v.director.pause();
    v.director.play();
    await v.watch(3);
    expect([shown(), v.worker.order({ ask: 'now' })]).toEqual(['beat 1', now]);
    expect(usePlayback.getState().story?.hops.at(-1)?.code).toBe('work.Decided');
  });

  it('lets the story go on when it is closed', async () => {
    const v = await viewer();
    await v.watch(9);
    expect(shown()).toBe('beat 0');
    v.director.scenes.close();
    await v.watch(0.5);
    expect(shown()).toBe('RunPodSandbox');
  });

  it('that stays makes room for later hops, comes back, and ends with the next action', async () => {
    const v = await viewer({ staysWhile: () => true });
    expect([...(await watched(v, 30)).keys()]).toContain('PullImage');
    expect(shown()).toBe('beat 2');
    v.director.action();
    expect(useScene.getState().scene).toBeUndefined();
  });

  it.each(['plays', 'waits to come back'])(
    'that %s closes with its view for good',
    async (state) => {
      const v = await viewer({ staysWhile: () => true });
      await v.watch(9);
      expect(shown()).toBe('beat 0');
      if (state !== 'plays') {
        await v.watch(6.5);
        expect(useScene.getState().scene).toBeUndefined();
      }
      showView('application');
      const there = await watched(v, 20);
      showView('cluster');
      const seen = [...there.keys(), ...(await watched(v, 5)).keys()];
      expect(seen).toContain('StartContainer');
      expect(seen.filter((s) => s.startsWith('beat'))).toEqual([]);
    },
  );
});
