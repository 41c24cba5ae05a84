import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { KeepOrder, Resumed, StoredClusters } from '../../protocol/keeping.ts';
import type { ToPage } from '../../protocol/messages.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Host } from '../Host.ts';
import { Run } from '../run/Run.ts';
import type { Store } from './Store.ts';
import { openStore } from './Store.ts';
import { Visits } from './Visits.ts';

const CONFIG = scenarioConfig('small', 3);
const FULL = new DOMException('no room', 'QuotaExceededError');

/** A worker, with a clock that the test moves and a database that it can make fail. */
class Worker {
  now = 0;
  failure: Error | undefined;
  writes = 0;
  readonly host = new Host(
    () => undefined,
    () => this.now,
  );
  readonly #answers = new Map<number, ToPage>();
  readonly #visits = new Visits(
    this.host,
    (message) => 'id' in message && this.#answers.set(message.id, message),
    () => this.now,
    async () => this.#watch(await openStore()),
  );
  #id = 0;

  get run(): Run {
    return this.host.present!.run;
  }

  #watch(store: Store): Store {
    return {
      all: (...prefix) => store.all(...prefix),
      get: (key) => store.get(key),
      write: (change) => {
        this.writes++;
        return this.failure ? Promise.reject(this.failure) : store.write(change);
      },
    };
  }

  /** Sends an order. Returns a function that returns its response, if there is one yet. */
  send(order: KeepOrder): () => ToPage | undefined {
    const id = ++this.#id;
    void this.#visits.receive(id, order);
    return () => this.#answers.get(id);
  }

  /** Takes a turn after some time, and lets the database finish. */
  async turn(ms = 0): Promise<void> {
    this.now += ms;
    this.#visits.turn();
    await (await openStore()).get(['', '']);
  }

  /** Returns the result of an order, or the code of its failure. */
  async order(order: KeepOrder): Promise<unknown> {
    const answer = this.send(order);
    await (await openStore()).get(['', '']);
    for (let turns = 0; !answer() && turns < 50; turns++) await this.turn();
    const message = answer();
    return message?.type === 'done' ? message.value : message?.type === 'failed' && message.code;
  }

  create(name: string): void {
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } };
    const path = '/api/v1/namespaces/default/configmaps';
    this.run.command({ do: 'request', method: 'POST', path, body });
    const until = this.run.stamp().at + 1e6;
    while (this.run.step(until));
  }
}

async function begun(): Promise<Worker> {
  const worker = new Worker();
  await worker.order({ ask: 'resume', visit: 'a', engine: 'e', config: CONFIG, paused: true });
  worker.create('first');
  expect(await worker.order({ ask: 'keep' })).toBeUndefined();
  return worker;
}

/** Opens a visit in another worker. */
async function reopened(from: string, more: Partial<KeepOrder> = {}) {
  const worker = new Worker();
  const order = { ...more, ask: 'resume', visit: from, from, engine: 'e' } as const;
  const resumed = (await worker.order(order)) as Resumed | undefined;
  return { worker, resumed, hash: resumed && worker.run.cluster.sim.hash() };
}

const COPY = { ask: 'copy', profile: 'lab', visit: 'b', engine: 'e' } as const;

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('IDBKeyRange', IDBKeyRange);
});

afterEach(() => void vi.unstubAllGlobals());

describe('a visit', () => {
  it('begins running at story pace, unless the page says otherwise', async () => {
    const worker = new Worker();
    expect(await worker.order({ ask: 'keep' })).toBe('NotKept');
    await worker.order({ ask: 'resume', visit: 'a', engine: 'e' });
    expect(worker.host.present).toBeUndefined();
    await worker.order({ ask: 'resume', visit: 'a', from: 'a', engine: 'e', config: CONFIG });
    expect(worker.host.present).toMatchObject({ running: true, pace: 'story' });
    expect(worker.host.present!.profiles.open).toBe('lab');
  });

  it('goes on with a stored copy, and keeps its cluster if there is none', async () => {
    const worker = await begun();
    worker.create('copied');
    const hash = worker.run.cluster.sim.hash();
    await worker.order(COPY);
    worker.create('later');
    const { run } = worker;
    expect(await worker.order({ ask: 'openCopy', visit: 'gone', engine: 'e' })).toBe(false);
    expect(worker.run).toBe(run);
    expect(await worker.order({ ask: 'openCopy', visit: 'b', engine: 'e' })).toBe(true);
    await worker.order({ ask: 'keep' });
    expect((await reopened('a')).hash).toBe(hash);
  });

  it('comes back with its profiles and its clock, which the page may override', async () => {
    const worker = await begun();
    const hash = worker.run.cluster.sim.hash();
    const order = { ask: 'startProfile', name: 'other', config: CONFIG } as const;
    worker.host.receive({ type: 'order', id: 0, order });
    worker.host.receive({ type: 'pace', pace: 10 });
    await worker.order({ ask: 'keep' });
    const again = await reopened('a');
    const written = expect.closeTo(Date.now(), -6);
    expect(again.resumed).toEqual({ open: 'other', running: false, pace: 10, written });
    expect(again.worker.host.runOf('lab')!.cluster.sim.hash()).toBe(hash);
    expect([...again.worker.host.present!.profiles.aside.keys()]).toEqual(['lab']);
    expect(await again.worker.order({ ask: 'arrive' })).toBeUndefined();
    const { worker: running } = await reopened('a', { paused: false, pace: 1 });
    expect(running.host.present).toMatchObject({ running: true, pace: 1 });
  });

  it('stores a command within a tenth of a second, the moment each second, and no more', async () => {
    const worker = await begun();
    const writesAfter = async (ms: number): Promise<number> => {
      worker.writes = 0;
      await worker.turn(ms);
      return worker.writes;
    };
    await worker.turn(1000);
    expect(await writesAfter(1000)).toBe(0);
    worker.create('second');
    expect([await writesAfter(99), await writesAfter(1)]).toEqual([0, 1]);
    expect((await reopened('a')).hash).toBe(worker.run.cluster.sim.hash());
    worker.run.step(Infinity);
    expect([await writesAfter(999), await writesAfter(1)]).toEqual([0, 1]);
  });

  it('does not wait to store a cluster that has crashed', async () => {
    const worker = await begun();
    vi.spyOn(worker.host, 'present', 'get').mockReturnValue(undefined);
    vi.spyOn(worker.host, 'hasCrashed', 'get').mockReturnValue(true);
    expect(await worker.order({ ask: 'keep' })).toBe('NotKept');
  });

  it('is deleted alone', async () => {
    const worker = await begun();
    await worker.order({ ...COPY, visit: 'ab' });
    await worker.order({ ask: 'forget', visits: ['a'] });
    expect(await (await openStore()).all('a')).toEqual([]);
    expect((await reopened('ab')).hash).toBe(worker.run.cluster.sim.hash());
  });

  it.each([
    ['format', 2],
    ['state', 1e6],
  ])('is not overwritten if a newer version wrote its %s', async (field, value) => {
    await begun();
    const store = await openStore();
    const root = (await store.get(['a', 'root'])) as object;
    await store.write({ put: [[['a', 'root'], { ...root, [field]: value }]] });
    const { worker, resumed } = await reopened('a', { config: CONFIG });
    expect(resumed).toBeUndefined();
    expect(await worker.order({ ask: 'unkept' })).toMatchObject({
      during: 'readOwn',
      message: expect.stringContaining('newer version'),
    });
    expect(await worker.order({ ask: 'keep' })).toBe('NotKept');
    expect(await store.get(['a', 'root'])).toMatchObject({ [field]: value });
    await worker.order({ ask: 'resume', visit: 'b', engine: 'e' });
    expect(await worker.order({ ask: 'keep' })).toBeUndefined();
  });
});

describe('a copy', () => {
  it('has the cluster as it was, although the next order replaces that', async () => {
    const worker = await begun();
    const hash = worker.run.cluster.sim.hash();
    worker.send(COPY);
    worker.host.resume({ ...worker.host.present!, run: new Run(CONFIG) });
    await worker.order({ ask: 'keep' });
    expect(await reopened('b')).toMatchObject({ hash, resumed: { open: 'lab', running: false } });
    expect((await reopened('a')).hash).toBe(worker.run.cluster.sim.hash());
  });

  it('of a profile that is gone is empty', async () => {
    const worker = await begun();
    expect(await worker.order({ ...COPY, profile: 'gone' })).toBeUndefined();
    expect((await reopened('b')).resumed).toBeUndefined();
  });

  it.each([
    ['is stored once other work is deleted', 'other', true],
    ['can be deleted before it is stored', 'b', false],
  ])('without room %s', async (_, deleted, isStored) => {
    const worker = await begun();
    worker.failure = FULL;
    expect(await worker.order(COPY)).toBe('NotKept');
    expect(await worker.order({ ask: 'keep' })).toBe('NotKept');
    worker.failure = undefined;
    await worker.order({ ask: 'forget', visits: [deleted] });
    expect(await worker.order({ ask: 'keep' })).toBeUndefined();
    expect((await reopened('b')).hash).toBe(isStored ? worker.run.cluster.sim.hash() : undefined);
  });
});

describe('after a failure to store', () => {
  async function failed(): Promise<Worker> {
    const worker = await begun();
    const unkept = worker.send({ ask: 'unkept' });
    worker.create('second');
    expect(unkept()).toBeUndefined();
    worker.failure = FULL;
    expect(await worker.order({ ask: 'keep' })).toBe('NotKept');
    expect(unkept()).toMatchObject({ value: { during: 'write', name: 'QuotaExceededError' } });
    expect(worker.send({ ask: 'unkept' })()).toBeUndefined();
    worker.failure = undefined;
    return worker;
  }

  it('nothing is written for a minute, and then everything', async () => {
    const worker = await failed();
    worker.now += 59_999;
    expect(await worker.order({ ask: 'keep' })).toBe('NotKept');
    worker.now += 1;
    expect(await worker.order({ ask: 'keep' })).toBeUndefined();
    expect((await reopened('a')).hash).toBe(worker.run.cluster.sim.hash());
  });

  it('deleting other work ends that pause', async () => {
    const worker = await failed();
    await worker.order({ ask: 'forget', visits: ['other'] });
    expect(await worker.order({ ask: 'keep' })).toBeUndefined();
  });
});

describe('a backup', () => {
  async function moved(from: Worker, visit: string) {
    const text = JSON.stringify(await from.order({ ask: 'exportVisit', visit, engine: 'e' }));
    const clusters = JSON.parse(text) as StoredClusters;
    await new Worker().order({ ask: 'importVisit', visit: 'moved', clusters });
    return (await reopened('moved')).hash;
  }

  it('has a closed visit with its latest commands', async () => {
    const worker = await begun();
    worker.create('second');
    await worker.order({ ask: 'keep' });
    expect(await moved(new Worker(), 'a')).toBe(worker.run.cluster.sim.hash());
    expect(await worker.order({ ask: 'storedCommands', visit: 'a' })).toMatchObject(
      ['first', 'second'].map((name) => ({ body: { metadata: { name } } })),
    );
  });

  it('has the open visit and the copies that the browser had no room for', async () => {
    const worker = await begun();
    worker.failure = FULL;
    await worker.order(COPY);
    const copied = worker.run.cluster.sim.hash();
    worker.create('second');
    expect(await moved(worker, 'a')).toBe(worker.run.cluster.sim.hash());
    expect(await moved(worker, 'b')).toBe(copied);
  });
});
