import { describe, expect, it } from 'vitest';
import type { ClusterCommand } from '../../engine/api/ClusterCommand.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { bootedRun } from '../../tooling/testing/booted.ts';
import { Host } from '../Host.ts';
import { QUESTIONS } from '../questions.ts';
import { Run } from '../run/Run.ts';
import type { Present } from './Keeper.ts';
import { Keeper } from './Keeper.ts';
import type { Change, Key, Store } from './Store.ts';
import type { Kept } from './VisitRows.ts';
import { VisitRows } from './VisitRows.ts';
import { Visits } from './Visits.ts';

const POD: ClusterCommand = {
  do: 'request',
  method: 'POST',
  path: '/api/v1/namespaces/default/pods',
  body: {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
  },
};

/** A database in memory that copies what it is given, as the browser's does. */
class Memory implements Store {
  readonly #rows = new Map<string, { readonly key: Key; readonly value: unknown }>();
  fails = false;

  async all(...beginning: readonly string[]) {
    return [...this.#rows.values()]
      .filter(({ key }) => beginning.every((b, i) => key[i] === b))
      .sort((x, y) => Number(x.key.at(-1)) - Number(y.key.at(-1)))
      .map((r) => structuredClone(r.value));
  }

  async get(key: Key) {
    return structuredClone(this.#rows.get(key.join())?.value);
  }

  async write({ remove = [], put }: Change) {
    if (this.fails) throw new Error('full');
    for (const beginning of remove) {
      for (const [id, { key }] of this.#rows) {
        if (beginning.every((b, i) => key[i] === b)) this.#rows.delete(id);
      }
    }
    for (const [key, value] of put)
      this.#rows.set(key.join(), { key, value: structuredClone(value) });
  }
}

function go(run: Run, seconds: number): void {
  const until = run.cluster.sim.now + seconds * 1e6;
  while (run.step(until));
  run.idleUntil(until);
}

/** A visitor whose clusters are kept. */
class Visitor {
  readonly store = new Memory();
  readonly failures: unknown[] = [];
  #ms = 0;
  readonly #keeper = new Keeper({
    visit: 'a',
    store: this.store,
    rows: new VisitRows('a', 'engine'),
    clock: () => (this.#ms += 0.01),
    failed: (e) => this.failures.push(e),
  });
  present: Present;

  constructor(run: Run) {
    const profiles = { open: 'lab', aside: new Map<string, Run>() };
    this.present = { run, profiles, running: true, pace: 1 };
  }

  /** Stores everything up to now. */
  async keep(): Promise<boolean> {
    const stored = this.#keeper.now();
    const turn = async (): Promise<undefined> => {
      this.#keeper.turn(this.present);
      return undefined;
    };
    for (;;) {
      const answer = await Promise.race([stored, turn()]);
      if (answer !== undefined) return answer;
    }
  }

  /** Lets the keeper work until its first write, and changes the present once that has begun. */
  async changeWhileWriting(next: Present): Promise<void> {
    void this.#keeper.now();
    this.#keeper.turn(this.present);
    while (!(await this.store.get(['a', 'moment']))) this.#keeper.turn(next);
  }

  /** Returns what the next visit would load. */
  async found(engine = 'engine'): Promise<Kept> {
    return (await new VisitRows('a', engine).read(this.store, 'a'))!;
  }
}

function opened({ clusters, last }: Kept): Run {
  const run = Run.from(clusters.runs.at(-1)!.run);
  expect(run.goTo(last.moment, () => false)).toBe(true);
  return run;
}

describe('clusters that are kept', () => {
  it('do not get the paused clock of a lecture that opens while they are written', async () => {
    const own = bootedRun(scenarioConfig('small', 3));
    const visitor = new Visitor(own);
    await visitor.changeWhileWriting({
      run: bootedRun(scenarioConfig('small', 4)),
      profiles: { open: 'lecture', aside: new Map([['lab', own]]) },
      running: false,
      pace: 10,
    });
    const { clusters, last } = await visitor.found();
    expect([clusters.open, last.running, last.pace]).toEqual(['lab', true, 1]);
  });

  it('[WO20] come back at the exact moment, with commands given since, and go on alike', async () => {
    const run = bootedRun(scenarioConfig('small', 3));
    const visitor = new Visitor(run);
    go(run, 5);
    await visitor.keep();
    run.command(POD);
    go(run, 0.5);
    run.command({ do: 'fault', fault: { kind: 'stop', target: 'worker-1' } });
    await visitor.keep();
    const again = opened(await visitor.found());
    expect(again.cluster.sim.hash()).toBe(run.cluster.sim.hash());
    expect(again.commands).toEqual(run.commands);
    expect(again.inPast).toBe(false);
    go(run, 20);
    go(again, 20);
    expect(again.cluster.sim.hash()).toBe(run.cluster.sim.hash());
  });

  it('come back in the present after the replay of an engine that took more steps', async () => {
    const run = bootedRun(scenarioConfig('small', 3));
    const visitor = new Visitor(run);
    run.repeat([], { at: run.stamp().at + 2e6, step: 1e6, seq: 1e6 }, true);
    await visitor.keep();
    go(run, 2);
    run.finishRepeat();
    await visitor.keep();
    expect(opened(await visitor.found()).inPast).toBe(false);
  });

  it('do not offer the requests of the last visit for drawing', async () => {
    const newest = (run: Run) => QUESTIONS.typedRequest(run, { since: 0, after: 0 }).root;
    const send = (run: Run): void => {
      run.command({ do: 'traffic', from: { at: 'outside' }, command: ['curl', '10.0.0.21'] });
      go(run, 0.5);
    };
    const run = bootedRun(scenarioConfig('small', 3));
    const visitor = new Visitor(run);
    await visitor.keep();
    send(run);
    await visitor.keep();
    const again = opened(await visitor.found());
    expect(newest(run)).toBeGreaterThan(0);
    expect(newest(again)).toBe(0);
    send(again);
    expect(newest(again)).toBeGreaterThan(newest(run));
  });

  it('[WO20] take a command only when the replay has reached their moment', async () => {
    const run = bootedRun(scenarioConfig('small', 3));
    const visitor = new Visitor(run);
    await visitor.keep();
    go(run, 20);
    await visitor.keep();
    // Each reading of this clock takes so long that the replay needs many turns.
    let ms = 0;
    const host = new Host(
      () => undefined,
      () => 0,
      QUESTIONS,
    );
    const visits = new Visits(
      host,
      () => undefined,
      () => (ms += 1),
      async () => visitor.store,
    );
    await visits.receive(1, {
      ask: 'resume',
      visit: 'b',
      from: 'a',
      engine: 'engine',
      paused: true,
    });
    expect(visits.busy).toBe(true);
    visits.pass({ type: 'order', id: 2, order: { ask: 'command', command: POD } });
    while (visits.busy) visits.turn();
    const { run: resumed } = host.present!;
    expect(resumed.past().branches).toHaveLength(1);
    expect(resumed.commands.map((c) => c.at)).toEqual([run.stamp().at]);
  });

  it('[WO20] keep their branches and a place in the past', async () => {
    const run = bootedRun(scenarioConfig('small', 3));
    const visitor = new Visitor(run);
    const begin = run.cluster.sim.now;
    run.command(POD);
    go(run, 60);
    const end = run.cluster.sim.hash();
    run.seek(begin + 10e6, undefined);
    go(run, 10);
    run.command(POD);
    go(run, 30);
    run.seek(begin + 15e6, 1);
    go(run, 2);
    await visitor.keep();
    const again = opened(await visitor.found());
    expect(again.cluster.sim.hash()).toBe(run.cluster.sim.hash());
    expect(again.past()).toEqual(run.past());
    expect(again.past()).toMatchObject({ inPast: true, branch: 1 });
    again.seek(begin + 60e6, 0);
    while (again.step(begin + 60e6));
    again.idleUntil(begin + 60e6);
    expect(again.cluster.sim.hash()).toBe(end);
  });

  it('[WO20] of another engine come back at their newest keyframe', async () => {
    const run = bootedRun(scenarioConfig('small', 3));
    const visitor = new Visitor(run);
    run.command(POD);
    go(run, 30);
    await visitor.keep();
    const again = opened(await visitor.found('another'));
    expect(again.cluster.sim.now).toBe(run.cluster.sim.now);
    expect(again.cluster.sim.hash()).toBe(run.cluster.sim.hash());
    expect(again.commands).toHaveLength(1);
  });

  it('[WO20] are not reported as kept when the browser refuses', async () => {
    const run = bootedRun(scenarioConfig('small', 3));
    const visitor = new Visitor(run);
    visitor.store.fails = true;
    expect(await visitor.keep()).toBe(false);
    expect(visitor.failures).toHaveLength(1);
  });
});
