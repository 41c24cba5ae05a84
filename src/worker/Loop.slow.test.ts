import { describe, expect, it } from 'vitest';
import type { Frame, ToPage, ToWorker } from '../protocol/messages.ts';
import type { Order } from '../protocol/orders.ts';
import type { Pace } from '../protocol/Pace.ts';
import { scenarioConfig } from '../course/scenarios/scenarios.ts';
import { POD, PODS } from '../tooling/testing/HostPage.ts';
import { Host } from './Host.ts';
import type { Change } from './keep/Store.ts';
import { Visits } from './keep/Visits.ts';
import { Loop } from './Loop.ts';
import { QUESTIONS } from './questions.ts';
import { Run } from './run/Run.ts';
import { encodeSnapshot } from './run/snapshot.ts';

const config = scenarioConfig('small', 3);
const booted = encodeSnapshot({ config, commands: [], cluster: new Run(config).cluster.save() });

/** The time that the database takes, and the longest wait for a frame at the full rate, ms. */
const DATABASE_MS = 30;
const FRAME_MS = 40;

/** A worker on a fake clock, with a page that draws each frame in a millisecond. */
class Worker {
  now = 0;
  turns = 0;
  isDrawing = true;
  readonly messages: ToPage[] = [];
  readonly writes: Change[] = [];
  readonly host: Host;
  readonly loop: Loop;
  readonly #timers = new Set<{ readonly at: number; readonly callback: () => void }>();
  #id = 0;

  constructor({ isComplete = true } = {}) {
    const clock = (): number => this.now;
    const post = (message: ToPage): void => {
      this.messages.push(message);
      if (this.isDrawing && (message.type === 'frame' || message.type === 'progress'))
        this.#after(1, () => this.send({ type: 'drawn' }));
    };
    const later = <T>(value: T): Promise<T> =>
      new Promise((resolve) => this.#after(DATABASE_MS, () => resolve(value)));
    const store = {
      all: () => later([]),
      get: () => later(undefined),
      write: (change: Change) => later(change).then(() => void this.writes.push(change)),
    };
    const turnAfter = (ms: number, callback: () => void) =>
      this.#after(ms, () => {
        this.turns++;
        callback();
      });
    this.host = new Host(post, clock, isComplete ? QUESTIONS : undefined);
    this.loop = new Loop(
      this.host,
      new Visits(this.host, post, clock, () => later(store)),
      { clock, after: turnAfter, soon: (callback) => turnAfter(0, callback) },
      (error) => expect.unreachable(String(error)),
    );
  }

  get frames(): readonly Frame[] {
    return this.messages.filter((message) => message.type === 'frame');
  }

  /** Virtual time, ms. */
  get time(): number {
    return this.host.present!.run.cluster.sim.now / 1000;
  }

  #after(ms: number, callback: () => void): () => void {
    const timer = { at: this.now + ms, callback };
    this.#timers.add(timer);
    return () => this.#timers.delete(timer);
  }

  send(message: ToWorker): void {
    this.loop.receive(message);
  }

  /** Sends an order or a request. Returns a function that returns its response, if there is one yet. */
  ask(message: (id: number) => ToWorker): () => ToPage | undefined {
    const id = ++this.#id;
    this.send(message(id));
    return () => this.messages.find((m) => 'id' in m && m.id === id);
  }

  order(order: Order): () => ToPage | undefined {
    return this.ask((id) => ({ type: 'order', id, order }));
  }

  createPod(run: boolean): () => ToPage | undefined {
    return this.ask((id) => ({ type: 'call', id, method: 'POST', path: PODS, body: POD, run }));
  }

  /** Lets real time pass. Returns the turns, the frames and the virtual time in it. */
  async pass(ms: number) {
    const end = this.now + ms;
    const [turns, frames, time] = [this.turns, this.frames.length, this.time];
    for (;;) {
      await new Promise(setImmediate);
      const [next] = [...this.#timers].sort((a, b) => a.at - b.at);
      if (!next || next.at > end) break;
      this.#timers.delete(next);
      this.now = next.at;
      next.callback();
    }
    this.now = end;
    return {
      turns: this.turns - turns,
      frames: this.frames.length - frames,
      time: this.time - time,
    };
  }
}

async function started({ paused = false, pace = 'story' as Pace, isUnseen = true } = {}) {
  const worker = new Worker();
  worker.order({ ask: 'start', config, booted, paused, pace });
  worker.send({ type: 'traffic', background: true, isUnseen });
  await worker.pass(3000);
  return worker;
}

describe('[WO120] a paused worker', () => {
  const paused = (): Promise<Worker> => started({ paused: true, pace: 1 });

  it('takes no turn and sends no frame', async () => {
    expect(await (await paused()).pass(60_000)).toEqual({ turns: 0, frames: 0, time: 0 });
  });

  const CHANGES: Record<string, (worker: Worker) => unknown> = {
    play: (worker) => worker.send({ type: 'play' }),
    pace: (worker) => worker.send({ type: 'pace', pace: 10 }),
    base: (worker) => worker.send({ type: 'base' }),
    step: (worker) => worker.order({ ask: 'step', n: 1 }),
    advance: (worker) => worker.order({ ask: 'advance', us: 1e6 }),
    start: (worker) => worker.order({ ask: 'start', config, booted, paused: true }),
    restore: (worker) => worker.order({ ask: 'restore', bytes: booted }),
    'a request that waits': (worker) => worker.createPod(false),
    'a request that runs the clock': (worker) => worker.createPod(true),
  };

  it.each(Object.keys(CHANGES))('wakes for %s', async (name) => {
    const worker = await paused();
    CHANGES[name]!(worker);
    expect((await worker.pass(FRAME_MS)).frames).toBeGreaterThan(0);
    worker.send({ type: 'pause' });
    await worker.pass(1000);
    expect(worker.frames.at(-1)).toMatchObject({ now: worker.time * 1000, running: false });
    expect((await worker.pass(60_000)).turns).toBe(0);
  });

  it('sends what has changed once a slow page has drawn its frame', async () => {
    const worker = await paused();
    worker.isDrawing = false;
    worker.order({ ask: 'step', n: 1 });
    await worker.pass(1000);
    worker.order({ ask: 'advance', us: 1e6 });
    expect((await worker.pass(1000)).frames).toBe(0);
    worker.send({ type: 'drawn' });
    await worker.pass(FRAME_MS);
    expect(worker.frames.at(-1)!.now).toBe(worker.time * 1000);
  });

  it('sends a frame soon after the last of a series of hurried requests', async () => {
    const worker = await paused();
    worker.send({ type: 'base' });
    await worker.pass(1);
    worker.ask((id) => ({ type: 'call', id, method: 'GET', path: PODS, run: true, hurry: true }));
    expect((await worker.pass(FRAME_MS)).frames).toBe(1);
  });

  it('sends the rows that did not fit into one frame', async () => {
    const worker = await paused();
    worker.createPod(true);
    worker.order({ ask: 'advance', us: 30e6 });
    await worker.pass(5000);
    const rows = worker.frames.flatMap(({ trace }) => trace.filter(({ root }) => root !== 0));
    expect(rows).toHaveLength(worker.host.present!.run.cluster.sim.trace.marks().caused);
  });

  it('runs a hidden cluster', async () => {
    const worker = await paused();
    const hidden = (order: Order) => worker.ask((id) => ({ type: 'order', id, order, hidden: 1 }));
    hidden({ ask: 'startTrial', config, booted, variation: 0, keepsPast: false });
    const answer = hidden({ ask: 'advance', us: 1e6 });
    await worker.pass(1);
    expect(answer()?.type).toBe('done');
  });
});

describe('[WO120] a sleeping worker stores', () => {
  const RESUME = { ask: 'resume', visit: 'a', engine: 'e' } as const;

  async function storing(): Promise<Worker> {
    const worker = await started({ paused: true });
    worker.order(RESUME);
    await worker.pass(1000);
    return worker;
  }

  it('its cluster once the database has opened, and then only checks every second', async () => {
    const worker = await storing();
    expect(worker.writes).toHaveLength(1);
    await worker.pass(1000);
    const writes = worker.writes.length;
    expect((await worker.pass(10_000)).turns).toBe(10);
    expect(worker.writes).toHaveLength(writes);
  });

  it('a command within 100 ms', async () => {
    const worker = await storing();
    worker.createPod(false);
    await worker.pass(100 + DATABASE_MS);
    expect(worker.writes.at(-1)!.put.map(([key]) => key[1])).toContain('command');
  });

  it('at once when the page asks', async () => {
    const worker = await storing();
    const answer = worker.order({ ask: 'keep' });
    await worker.pass(DATABASE_MS + 10);
    expect(answer()?.type).toBe('done');
  });

  it('its cluster when the second download arrives', async () => {
    const worker = new Worker({ isComplete: false });
    worker.order(RESUME);
    worker.order({ ask: 'start', config, booted, paused: true });
    await worker.pass(5000);
    expect(worker.writes).toEqual([]);
    worker.loop.complete(QUESTIONS);
    await worker.pass(100);
    expect(worker.writes).toHaveLength(1);
  });
});

describe('[WO122] a frame', () => {
  /** Returns how many frames in the next seconds make the page repeat its questions. */
  async function askedIn(worker: Worker, seconds: number): Promise<number> {
    const { frames } = await worker.pass(seconds * 1000);
    return worker.frames.slice(-frames).filter(({ unchanged }) => !unchanged).length;
  }

  it('makes the page ask an idle cluster once in five seconds', async () => {
    expect(await askedIn(await started({ pace: 1 }), 21)).toBe(4);
  });

  it('is not unchanged when it has an effect of a command, nor for a second after that', async () => {
    const worker = await started({ pace: 1 });
    const before = worker.frames.length;
    worker.createPod(false);
    await worker.pass(3000);
    const frames = worker.frames.slice(before);
    const last = frames.findLast(({ pods }) => pods.length > 0)!;
    expect(frames.filter(({ now, unchanged }) => unchanged && now <= last.now + 1e6)).toEqual([]);
  });

  it('is not unchanged after a container has written a file, which has no row', async () => {
    const worker = await started({ pace: 1 });
    const command = ['sh', '-c', 'sleep 30; while true; do date >> /tmp/log; sleep 0.5; done'];
    const body = { ...POD, spec: { containers: [{ name: 'a', image: 'busybox:1.37', command }] } };
    worker.ask((id) => ({ type: 'call', id, method: 'POST', path: PODS, body }));
    await worker.pass(20_000);
    expect(await askedIn(worker, 5)).toBeLessThanOrEqual(1);
    await worker.pass(20_000);
    expect(await askedIn(worker, 5)).toBeGreaterThanOrEqual(19);
  });

  it('is never unchanged at a pace that leaves out rows', async () => {
    const worker = await started({ pace: 100 });
    expect(worker.frames.filter(({ unchanged }) => unchanged)).toEqual([]);
  });
});

describe('[WO121] a running worker', () => {
  it.each([
    { pace: 'story', isUnseen: true, speed: 1, rate: 4 },
    { pace: 0.1, isUnseen: true, speed: 0.1, rate: 4 },
    { pace: 1, isUnseen: false, speed: 1, rate: 30 },
    { pace: 10, isUnseen: true, speed: 10, rate: 30 },
  ] as const)('keeps its pace with $rate frames a second: %o', async ({ speed, rate, ...how }) => {
    const { frames, time } = await (await started(how)).pass(5000);
    expect(frames / 5 / rate).toBeCloseTo(1, 0.5);
    expect(time / 5000 / speed).toBeCloseTo(1, 1);
  });

  it('takes one turn for each frame of unseen routine work', async () => {
    const { turns, frames } = await (await started()).pass(5000);
    expect(turns).toBe(frames);
  });

  it('keeps its pace while the page does not draw', async () => {
    const worker = await started({ pace: 1 });
    worker.isDrawing = false;
    expect((await worker.pass(5000)).time / 5000).toBeCloseTo(1, 0.5);
  });

  it('answers a request without waiting for a frame, and shows its effects at the full rate', async () => {
    const worker = await started({ pace: 1 });
    const answer = worker.createPod(false);
    await worker.pass(20);
    expect(answer()).toMatchObject({ code: 201 });
    expect((await worker.pass(1000)).frames).toBeGreaterThan(25);
  });

  it('returns to the full rate when the page shows routine work', async () => {
    const worker = await started();
    worker.send({ type: 'traffic', background: true, isUnseen: false });
    expect((await worker.pass(1000)).frames).toBeGreaterThan(25);
  });

  it('continues a story when its rows are shown, without the time that this took', async () => {
    const worker = await started();
    worker.send({ type: 'shown', n: -1 });
    worker.createPod(false);
    await worker.pass(2000);
    expect((await worker.pass(2100)).time).toBe(0);
    const { n } = worker.frames.flatMap(({ trace }) => trace).findLast(({ root }) => root !== 0)!;
    worker.send({ type: 'shown', n });
    const { time } = await worker.pass(FRAME_MS);
    expect(time).toBeGreaterThan(0);
    expect(time).toBeLessThanOrEqual(2 * FRAME_MS);
  });

  it('reaches the same state however long it sleeps', async () => {
    const hashes = [true, false].map(async (isUnseen) => {
      const worker = await started({ isUnseen });
      worker.send({ type: 'pause' });
      const { cluster } = worker.host.present!.run;
      worker.order({ ask: 'advance', us: worker.frames[0]!.now + 5e6 - cluster.sim.now });
      await worker.pass(1);
      return worker.order({ ask: 'hash' })();
    });
    const [calm, lively] = await Promise.all(hashes);
    expect(calm).toMatchObject({ type: 'done', value: expect.any(String) });
    expect(calm).toEqual(lively);
  });
});
