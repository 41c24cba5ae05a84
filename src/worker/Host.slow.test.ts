import { describe, expect, it } from 'vitest';
import type { Frame } from '../protocol/messages.ts';
import type { Order } from '../protocol/orders.ts';
import { HostPage, POD, PODS } from '../tooling/testing/HostPage.ts';

/** Returns the page's state after applying frames. */
function known(frames: readonly Frame[]) {
  const rows = new Map<string, unknown>();
  let next = -1;
  for (const f of frames) {
    if (f.base) rows.clear();
    else expect(f.version).toBe(next);
    next = f.version + 1;
    for (const c of f.components) rows.set(c.id, c);
    for (const n of f.nodes) rows.set(n.name, n);
    for (const p of [...f.pods, ...f.objects]) rows.set(p.uid, p);
    for (const e of f.events) rows.set(e.key, e);
    for (const keys of Object.values(f.gone)) for (const k of keys ?? []) rows.delete(k);
  }
  return Object.fromEntries([...rows].sort(([x], [y]) => (x < y ? -1 : 1)));
}

function faultOf(kind: 'stop' | 'start', target: string): Extract<Order, { ask: 'command' }> {
  return { ask: 'command', command: { do: 'fault', fault: { kind, target } } };
}

describe('Host', () => {
  it('[WO1] sends what changed: base and frames equal a base made now', () => {
    const page = new HostPage();
    page.frames();
    page.call('POST', PODS, POD);
    for (let i = 0; i < 12; i++) {
      page.order({ ask: 'advance', us: 1_700_000 });
      if (i === 4) page.order(faultOf('stop', 'worker-2'));
      if (i === 6) page.order({ ask: 'command', command: { do: 'addWorker' } });
      if (i === 8) {
        page.order({ ask: 'command', command: { do: 'removeWorker', machine: 'worker-3' } });
      }
      if (i === 9) page.call('DELETE', `${PODS}/ubuntu`);
      page.frames();
    }
    const frames = page.frames();
    expect(frames.filter((f) => f.base)).toHaveLength(1);
    page.send({ type: 'base' });
    const fresh = page.frames().at(-1)!;
    expect(fresh.base).toBe(true);
    expect(known(frames)).toEqual(known([fresh]));
    expect(Object.keys(known(frames))).toContain('worker-4/kubelet');
    expect(Object.keys(known(frames))).not.toContain('worker-3');
  });

  it('[WO2] with frames and without, in slices and at once, equal hashes', () => {
    const hashes = [1, 7, 40].map((parts) => {
      const page = new HostPage();
      page.call('POST', PODS, POD);
      for (let i = 0; i < parts; i++) {
        page.order({ ask: 'advance', us: 28_000_000 / parts });
        if (parts !== 1) page.frames();
      }
      return page.hash();
    });
    expect(new Set(hashes).size).toBe(1);
  });

  it('[WO3] [WO9] a standing clock runs exactly until the answer', () => {
    const page = new HostPage();
    const before = page.order({ ask: 'now' });
    page.slices(50);
    expect(page.order({ ask: 'now' })).toBe(before);
    const reply = page.call('POST', PODS, POD);
    expect(reply.code).toBe(201);
    const after = page.order({ ask: 'now' });
    expect(after).toBeGreaterThan(before);
    expect(after).toBeLessThan(before + 50);
    page.slices(50);
    expect(page.order({ ask: 'now' })).toBe(after);
    const rows = page.order({ ask: 'trace', root: reply.root });
    expect(rows[0]).toMatchObject({ verb: 'POST', object: PODS, from: 'client/kubectl' });
    expect(rows.some((r) => r.kind === 'response' && r.to === 'client/kubectl')).toBe(true);
  });

  it('[WO4] [WO5] seeks, repeats what was, and branches', () => {
    const page = new HostPage();
    const start = page.order({ ask: 'now' }) * 1000;
    page.order({ ask: 'advance', us: 20_000_000 });
    page.call('POST', PODS, POD);
    page.order({ ask: 'advance', us: 20_000_000 });
    const end = page.order({ ask: 'now' }) * 1000;
    const hash = page.hash();
    page.order({ ask: 'seek', at: start + 5_000_000 });
    const past = page.frames().at(-1)!.past!;
    expect(past).toMatchObject({ branch: 0, inPast: true, until: end });
    expect(page.order({ ask: 'object', key: 'Pod/default/ubuntu' })).toBeUndefined();
    page.order({ ask: 'advance', us: end - start - 5_000_000 });
    expect(page.hash()).toBe(hash);
    page.order({ ask: 'seek', at: start + 5_000_000 });
    page.call('POST', PODS, { ...POD, metadata: { name: 'other' } });
    page.order({ ask: 'advance', us: 25_000_000 });
    expect(page.order({ ask: 'object', key: 'Pod/default/other' })).toBeDefined();
    expect(page.order({ ask: 'object', key: 'Pod/default/ubuntu' })).toBeUndefined();
    const branches = page.frames().at(-1)!.past!.branches;
    expect(branches.map((b) => [b.id, b.parent, b.commands])).toEqual([
      [0, -1, 1],
      [1, 0, 1],
    ]);
    page.order({ ask: 'seek', at: end, branch: 0 });
    expect(page.hash()).toBe(hash);
  });

  it('[WO6] a snapshot continues to the same hash, and a recorded input repeats the run', () => {
    const page = new HostPage();
    page.call('POST', PODS, POD);
    page.order({ ask: 'command', command: { do: 'addWorker' } });
    page.order({ ask: 'advance', us: 9_000_000 });
    const bytes = page.order({ ask: 'snapshot' });
    const input = page.order({ ask: 'input' });
    const here = page.hash();
    page.order({ ask: 'advance', us: 60_000_000 });
    const end = page.hash();
    const other = new HostPage('small');
    other.order({ ask: 'restore', bytes });
    expect(other.hash()).toBe(here);
    other.order({ ask: 'advance', us: 60_000_000 });
    expect(other.hash()).toBe(end);
    const third = new HostPage('small');
    third.order({ ask: 'start', config: input.config, input });
    expect(third.hash()).toBe(here);
    expect(() => third.order({ ask: 'restore', bytes: new Uint8Array(9) })).toThrow('BadSnapshot');
  });

  describe('[WO6] a run that is shared between two events of one instant', () => {
    /** Returns a page that has paused at such a moment. */
    function pausedWithinInstant(): HostPage {
      const page = new HostPage('small');
      page.call('POST', PODS, POD);
      const { sim } = page.host.present!.run.cluster;
      while (sim.queue.peekAt() > sim.now) page.order({ ask: 'step', n: 1 });
      return page;
    }

    it.each([
      ['no command', []],
      ['commands', [faultOf('stop', 'worker-1'), faultOf('start', 'worker-1')]],
    ])('is replayed to its step, with %s at that step', (_, orders) => {
      const page = pausedWithinInstant();
      for (const order of orders) page.order(order);
      const { input, hash, pods } = page.order({ ask: 'sharedMoment' });
      page.order({ ask: 'start', config: input.config, input });
      expect(page.order({ ask: 'sharedMoment' })).toEqual({ input, hash, pods });
    });

    it.each([true, false])('with other step numbers reaches its time (byTime: %s)', (byTime) => {
      const page = pausedWithinInstant();
      const { config, commands, until } = page.order({ ask: 'input' });
      const input = { config, commands, until: { ...until, step: 1 } };
      page.order({ ask: 'start', config, input, byTime });
      const reached = page.order({ ask: 'input' }).until;
      expect([reached.at, reached.step > until.step]).toEqual([until.at, byTime]);
    });
  });

  it('[WO6] a run for which another engine took more steps does not open in the past', () => {
    const page = new HostPage('small');
    page.call('POST', PODS, POD);
    const { config, commands, until } = page.order({ ask: 'input' });
    const input = { config, commands, until: { ...until, step: until.step + 1000 } };
    page.order({ ask: 'start', config, input, byTime: true });
    expect(page.frames().at(-1)!.past).toMatchObject({ inPast: false, until: until.at });
  });

  it('[WO8] at story pace each hop of a chain waits until it was shown', () => {
    const page = new HostPage('default', false);
    page.send({ type: 'pace', pace: 'story' });
    page.send({ type: 'shown', n: -1 });
    page.send({ type: 'call', id: 900, method: 'POST', path: PODS, body: POD });
    let waits = 0;
    const seen: number[] = [];
    for (let i = 0; i < 30; i++) {
      page.slices(20);
      const rows = page.frames().flatMap((f) => f.trace);
      if (rows.length === seen.length) continue;
      const fresh = rows.slice(seen.length);
      expect(new Set(fresh.map((r) => r.root)).size).toBe(1);
      seen.push(...fresh.map((r) => r.n));
      const hop = fresh.some(
        (r) => r.verb === 'put' || r.kind === 'work' || /kubectl|containerd/.test(r.to),
      );
      if (!hop) continue;
      waits++;
      page.slices(50);
      expect(page.frames().flatMap((f) => f.trace)).toHaveLength(seen.length);
      page.send({ type: 'shown', n: seen.at(-1)! });
    }
    expect(seen.length).toBeGreaterThan(20);
    expect(waits).toBeGreaterThan(15);
  });

  it('steps by hops: the clock pauses at each', () => {
    const page = new HostPage();
    page.send({ type: 'call', id: 900, method: 'POST', path: PODS, body: POD });
    const rows = () => page.order({ ask: 'trace' }).length;
    let last = rows();
    for (let i = 0; i < 10; i++) {
      page.order({ ask: 'step', n: 1, of: 'hop' });
      expect(rows()).toBeGreaterThan(last);
      last = rows();
    }
  });

  it('streams a watch, with all events before the result of an advance', () => {
    const page = new HostPage();
    const watch = { path: PODS, query: { watch: 'true' } };
    page.send({ type: 'open', id: 77, ...watch, batch: true });
    page.call('POST', PODS, POD);
    page.order({ ask: 'advance', us: 2_000_000 });
    const steps = () => page.messages.flatMap((m) => (m.type === 'stream' ? [m.step] : []));
    expect(steps()[0]).toMatchObject({ step: 'opened', code: 200 });
    expect(steps()[1]).toMatchObject({ step: 'events', events: [{ change: 'ADDED' }] });
    page.send({ type: 'taken', id: 77 });
    expect(steps()).toHaveLength(3);
    expect(page.messages.at(-1)).toMatchObject({ type: 'done' });
    const rest = steps()[2]!;
    expect(rest).toMatchObject({ step: 'events' });
    const changes = rest.step === 'events' ? rest.events.map((e) => e.change) : [];
    expect(changes.length).toBeGreaterThan(1);
    expect(new Set(changes)).toEqual(new Set(['MODIFIED']));
    page.send({ type: 'cancel', id: 77 });
    const told = page.messages.filter((m) => m.type === 'stream').length;
    page.call('DELETE', `${PODS}/ubuntu`);
    expect(page.messages.filter((m) => m.type === 'stream')).toHaveLength(told);
  });

  it('[WO16] a paused clock runs for a watch, and pauses at each of its events', () => {
    const page = new HostPage();
    page.call('POST', PODS, POD);
    page.send({ type: 'open', id: 77, path: PODS, query: { watch: 'true' }, run: true });
    const events = () =>
      page.messages.flatMap((m) => (m.type === 'stream' && m.step.step === 'event' ? [m.at] : []));
    for (let seen = 1; seen <= 4; seen++) {
      while (events().length < seen) page.slices(1);
      const at = events().at(-1)!;
      page.slices(50);
      expect(page.order({ ask: 'now' }) * 1000).toBe(at);
      page.send({ type: 'taken', id: 77 });
    }
    expect(new Set(events()).size).toBeGreaterThan(2);
    page.send({ type: 'cancel', id: 77 });
    const before = page.order({ ask: 'now' });
    page.slices(50);
    expect(page.order({ ask: 'now' })).toBe(before);
  });

  it('[WO11] sends what a Pod waits for, and every row of its chain', () => {
    const page = new HostPage();
    page.frames();
    page.call('POST', PODS, POD);
    for (let i = 0; i < 60; i++) {
      page.order({ ask: 'advance', us: 300_000 });
      page.frames();
    }
    const frames = page.frames();
    const rows = frames.flatMap((f) => f.pods).filter((p) => p.name === 'ubuntu');
    const pull = rows.find((p) => p.wait?.what === 'pull')!.wait!;
    expect(pull.image).toBe('ubuntu:20.04');
    expect(pull.bytes).toBeGreaterThan(1e6);
    expect(pull.until).toBeGreaterThan(pull.from);
    const restart = rows.find((p) => p.wait?.what === 'restart')!.wait!;
    expect(restart.until - restart.from).toBe(10e6);
    const told = frames.flatMap((f) => f.trace).filter((r) => r.root !== 0);
    told.forEach((r, i) => expect(r.n).toBe(told[0]!.n + i));
    expect(told.length).toBeGreaterThan(100);
  });

  it('[WO7] [WO10] refuses what cannot be, with a reason', () => {
    const page = new HostPage();
    expect(() => page.order(faultOf('stop', 'nobody'))).toThrow('no machine or process nobody');
    expect(() =>
      page.order({ ask: 'command', command: { do: 'removeWorker', machine: 'cp-1' } }),
    ).toThrow('control-plane machine');
  });
});
