import { beforeEach, describe, expect, it } from 'vitest';
import type { Frame } from '../../../protocol/messages.ts';
import type { PastRow, PodRow, TraceRowView } from '../../../protocol/rows.ts';
import { readCluster, useCluster } from './clusterStore.ts';
import type { Worker } from './Director.ts';
import { Director, HOP_MS } from './Director.ts';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { usePlayback } from './playback.ts';
import { readTime } from './timeStore.ts';
import { useView } from './viewStore.ts';

/** A fake worker that records its calls. */
class FakeWorker implements Worker {
  readonly said: string[] = [];
  rows: readonly TraceRowView[] = [];
  play = (): void => void this.said.push('play');
  pause = (): void => void this.said.push('pause');
  stepHop = (): Promise<void> => Promise.resolve(void this.said.push('stepHop'));
  stepEvent = (): void => void this.said.push('stepEvent');
  shown = (n: number): void => void this.said.push(`shown ${n}`);
  seek = (at: number, branch?: number): Promise<void> => {
    this.said.push(`seek ${at}${branch === undefined ? '' : ` of ${branch}`}`);
    return Promise.resolve();
  };
  changed = 0;
  lastChange = (): Promise<number> => Promise.resolve(this.changed);
  recall = (): Promise<readonly TraceRowView[]> => Promise.resolve(this.rows);
}

let n = 0;

/** Returns a kubelet call, which becomes one hop. */
function call(at: number, root = 1): TraceRowView {
  const ends = { from: 'worker-1/kubelet', to: 'worker-1/containerd' };
  const rest = { until: at, cause: 0, root, num: 0, object: 'default/a', note: '' };
  const verb = `Call${n}`;
  return { n: n++, id: 100 + n, at, kind: 'request', verb, ...ends, ...rest };
}

/** Returns a Pod whose image pull ends at `until`. */
function pulling(until: number): PodRow {
  const wait = { what: 'pull', from: 0, until, image: 'a', bytes: 1 };
  return { uid: 'a', namespace: 'default', name: 'a', node: 'worker-1', wait } as PodRow;
}

const NOTHING = { components: [], nodes: [], pods: [], objects: [], events: [], gone: {} };

function past(until: number, inPast: boolean, branch = 0): PastRow {
  return { branch, from: 0, until, inPast, thin: [], branches: [] };
}

/** A page with a manually advanced clock. */
class Page {
  readonly clock = new HandClock();
  readonly worker = new FakeWorker();
  readonly director = new Director(this.clock, () => 0);
  #version = 0;

  constructor() {
    this.director.connect(this.worker);
    this.base(0, past(0, false));
  }

  base(now: number, p: PastRow): void {
    this.#version = 0;
    this.frame(now, [], { base: true, epoch: ++epoch, past: p });
  }

  frame(now: number, trace: readonly TraceRowView[], more: Partial<Frame> = {}): void {
    const version = this.#version++;
    const common = { type: 'frame', epoch, version, base: false, running: true } as const;
    this.director.receive({ ...common, now, pace: 'story', ...NOTHING, trace, ...more });
  }

  async settle(): Promise<void> {
    for (let i = 0; i < 20; i++) await Promise.resolve();
  }
}

let epoch = 0;

function told(): string {
  const { lit, shown, story } = usePlayback.getState();
  return `${lit} of ${shown}, ${story?.hops.length ?? 0} known`;
}

describe('the director', () => {
  beforeEach(() => {
    n = 0;
    useView.setState({ pace: 'story' });
    useCluster.setState({ epoch: -1, past: undefined });
    const nothing = { story: undefined, lit: 0, shown: 0, travels: false, seeking: 0 };
    usePlayback.setState({ playing: true, ...nothing });
  });

  it('shows hop by hop at story pace and draws the frame after its last', async () => {
    const page = new Page();
    await page.settle();
    page.frame(20, [call(10), call(20)]);
    expect(told()).toBe('1 of 1, 2 known');
    expect(readTime().now).toBe(10);
    page.clock.pass(HOP_MS);
    expect(told()).toBe('2 of 2, 2 known');
    expect(readTime().now).toBe(20);
    page.clock.pass(HOP_MS);
    expect(page.worker.said.at(-1)).toBe('shown 1');
  });

  it('draws what a hop changed when it has arrived, what ran out before at once', async () => {
    const page = new Page();
    await page.settle();
    page.frame(5, [], { pods: [pulling(30)] });
    page.frame(30, [call(30)], { pods: [{ ...pulling(30), wait: null }] });
    expect(readCluster().pods.get('a')?.wait?.until).toBe(30);
    expect(readTime().now).toBe(30);
    page.clock.pass(HOP_MS);
    expect(readCluster().pods.get('a')?.wait).toBe(null);
  });

  it('shows all at once at plain paces', async () => {
    const page = new Page();
    await page.settle();
    useView.setState({ pace: 10 });
    page.frame(20, [call(10), call(20)]);
    expect(told()).toBe('2 of 2, 2 known');
    expect(readTime().now).toBe(20);
  });

  it('shows a story that began between two frames at a plain pace', async () => {
    const page = new Page();
    await page.settle();
    useView.setState({ pace: 10 });
    page.frame(20, [call(10)]);
    page.director.action();
    page.frame(30, [call(30, 2), call(31, 2)]);
    page.frame(40, []);
    page.frame(50, [], { running: false });
    expect(usePlayback.getState().story?.root).toBe(2);
    expect(told()).toBe('2 of 2, 2 known');
    page.frame(60, [call(60, 2)]);
    useView.setState({ pace: 'story' });
    page.director.paceChanged('story');
    expect(told()).toBe('3 of 3, 3 known');
  });

  it('steps until the next hop, past any number of rows without one', async () => {
    const page = new Page();
    await page.settle();
    page.director.pause();
    page.director.step();
    // A frame that comes while the worker still steps asks for no further step.
    page.frame(1, []);
    await page.settle();
    page.frame(2, []);
    await page.settle();
    expect(page.worker.said.filter((s) => s === 'stepHop')).toHaveLength(2);
    page.frame(3, [call(3)]);
    expect(told()).toBe('1 of 1, 1 known');
    expect(usePlayback.getState().playing).toBe(false);
    page.clock.pass(HOP_MS);
    expect(page.worker.said.filter((s) => s === 'stepHop')).toHaveLength(2);
  });

  it('steps back to the moment of the hop before, and keeps what is known to come', async () => {
    const page = new Page();
    await page.settle();
    const rows = [call(10), call(20), call(30)];
    page.frame(30, rows);
    page.clock.pass(3 * HOP_MS);
    page.director.stepBack();
    expect(page.worker.said.at(-1)).toBe('seek 20');
    page.worker.rows = rows.slice(0, 2);
    page.base(20, past(30, true));
    await page.settle();
    expect(told()).toBe('2 of 2, 3 known');
    expect(usePlayback.getState().seeking).toBe(0);
    expect(readCluster().past?.inPast).toBe(true);
    page.director.play();
    page.frame(30, [rows[2]!]);
    expect(told()).toBe('3 of 3, 3 known');
  });

  it('keeps only the newest wish while it seeks', async () => {
    const page = new Page();
    await page.settle();
    page.director.seek(5);
    page.director.seek(6);
    page.director.seek(7);
    expect(page.worker.said.filter((s) => s.startsWith('seek'))).toEqual(['seek 5']);
    page.base(5, past(30, true));
    await page.settle();
    expect(page.worker.said.filter((s) => s.startsWith('seek'))).toEqual(['seek 5', 'seek 7']);
  });

  it('undoes one change after the other, each from where the last led', async () => {
    const page = new Page();
    await page.settle();
    page.frame(30, []);
    page.worker.changed = 20;
    page.director.undo();
    page.director.undo();
    await page.settle();
    expect(page.worker.said.filter((s) => s.startsWith('seek'))).toEqual(['seek 19']);
    page.worker.changed = 10;
    page.base(19, past(30, true));
    await page.settle();
    expect(page.worker.said.filter((s) => s.startsWith('seek'))).toEqual(['seek 19', 'seek 9']);
    expect(usePlayback.getState().seeking).not.toBe(0);
    page.worker.changed = 0;
    page.base(9, past(30, true));
    await page.settle();
    expect(usePlayback.getState().seeking).toBe(0);
    page.director.undo();
    await page.settle();
    expect(page.worker.said.filter((s) => s.startsWith('seek'))).toHaveLength(2);
    expect(usePlayback.getState().seeking).toBe(0);
  });

  it('takes the next frame once it has shown the hops before a new moment, and keeps no queue', async () => {
    const page = new Page();
    let taken = 0;
    const take = (): void => void taken++;
    const base = { type: 'frame', epoch: ++epoch, running: true, pace: 1, ...NOTHING } as const;
    page.director.receive({ ...base, version: 0, base: true, now: 1, trace: [] }, take);
    expect(taken).toBe(0);
    await page.settle();
    expect(taken).toBe(1);
    for (let i = 1; i <= 9; i++) {
      const trace = [call(10 * i)];
      page.director.receive({ ...base, version: i, base: false, now: 10 * i, trace }, take);
      expect(taken).toBe(1 + i);
    }
    expect(readTime().now).toBeGreaterThanOrEqual(60);
  });

  it('another branch is another story', async () => {
    const page = new Page();
    await page.settle();
    page.frame(10, [call(10)]);
    page.clock.pass(HOP_MS);
    page.director.seek(5, { branch: 1 });
    page.base(5, past(9, true, 1));
    await page.settle();
    expect(told()).toBe('0 of 0, 0 known');
  });

  it('shows one story for each action', async () => {
    const page = new Page();
    await page.settle();
    page.director.action();
    page.frame(10, [call(10, 1), call(11, 2)]);
    page.clock.pass(2 * HOP_MS);
    expect(told()).toBe('2 of 2, 2 known');
    page.director.action();
    page.frame(20, [call(20, 3)]);
    expect(told()).toBe('1 of 1, 1 known');
    expect(usePlayback.getState().story?.root).toBe(3);
  });
});
