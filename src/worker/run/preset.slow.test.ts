import { expect, it } from 'vitest';
import { SECOND } from '../../engine/sim/time.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { HostPage, POD, PODS } from '../../tooling/testing/HostPage.ts';
import { lastChange } from './lastChange.ts';
import type { KeyframeAt } from './past/Branch.ts';
import { withPresetKeyframe } from './past/thinned.ts';
import { checkRoom } from './presetLimits.ts';
import { Run } from './Run.ts';

const base = { ...scenarioConfig('small', 2), workers: [] };

it('[LG8] opens with progress, shows its experiments, seeks and replays a shared run', () => {
  const config = { ...base, preset: { nodes: 110, pods: 2001, services: 50 } };
  const page = new HostPage('small');
  page.order({ ask: 'start', config, paused: true });
  const percents = page.messages.flatMap((m) => (m.type === 'opening' ? m.percent : []));
  expect(percents.length).toBeGreaterThan(20);
  expect(percents).toEqual(percents.toSorted((x, y) => x - y));
  const first = page.hash();
  page.call('POST', PODS, { ...POD, metadata: { name: 'single-1' } });
  page.order({
    ask: 'command',
    command: { do: 'proxyMode', mode: 'nftables', machine: 'worker-1' },
  });
  page.order({ ask: 'advance', us: 2 * SECOND });
  const { sampling, proxy, rollout, zone } = page.order({ ask: 'experiments' })!;
  expect(sampling!.last).toMatchObject({ nodes: 111, examined: 101 });
  expect(proxy).toMatchObject({ machine: 'worker-1', inForce: 'nftables' });
  expect(proxy!.modes.map((p) => [p.mode, p.rules > 50])).toEqual([
    ['iptables', true],
    ['nftables', false],
  ]);
  expect(proxy!.upstream).toEqual({ services: 10_000, iptables: 40, nftables: 194 });
  expect(rollout).toMatchObject({ replicas: 41, updated: 41, old: 0 });
  expect(page.order({ ask: 'rules', node: 'worker-2' })).toMatchObject({
    mode: 'iptables',
    omitted: 32,
  });
  expect(() => page.order({ ask: 'snapshot' })).toThrow(
    'TooLarge: no snapshot of a preset with more than 2000 Pods',
  );
  const last = page.hash();
  expect(last).not.toBe(first);
  const input = page.order({ ask: 'input' });
  page.order({ ask: 'seek', at: input.until.at - SECOND });
  page.order({ ask: 'advance', us: SECOND });
  expect(page.hash()).toBe(last);
  page.order({ ask: 'start', config, input });
  expect(page.order({ ask: 'input' })).toEqual(input);
  expect(page.hash()).toBe(last);
  expect(zone).toMatchObject({ name: 'zone-c', off: 0 });
  const fault = { kind: 'stop', target: 'zone=zone-b', how: 'power' } as const;
  page.order({ ask: 'command', command: { do: 'fault', fault } });
  expect(page.order({ ask: 'experiments', only: 'zone' })).toEqual({
    zone: expect.objectContaining({ name: 'zone-b', off: 37 }),
  });
});

it('[LG8] is stored as its configuration and commands', () => {
  const run = new Run({ ...base, preset: { nodes: 2, pods: 4, services: 2 } });
  run.command({ do: 'request', method: 'DELETE', path: PODS });
  for (let i = 0; i < 500; i++) run.step(Infinity);
  const record = structuredClone(run.record(() => true));
  expect(JSON.stringify(record).length).toBeLessThan(2000);
  const again = Run.from(record);
  again.goTo(record.moment, () => false);
  expect(again.cluster.sim.hash()).toBe(run.cluster.sim.hash());
});

it('[LG8] keeps four keyframes of 5,000 nodes: the first, the last, the new one and that of Undo', () => {
  let kept: readonly KeyframeAt[] = [];
  const add = (step: number): number[] => {
    const made = { stamp: { step, at: step } } as KeyframeAt;
    kept = withPresetKeyframe(kept, made, { nodes: 5000, pods: 1, services: 1 }, 8);
    return kept.map((k) => k.stamp.step);
  };
  for (let step = 0; step < 100; step++) add(step);
  expect(add(100)).toEqual([0, 7, expect.any(Number), 100]);
  expect(add(20)).toEqual([0, 7, 20, 100]);
});

/** Seeks, and returns the number of steps that were replayed. */
function seek(run: Run, at: number): number {
  run.seek(at, undefined);
  let steps = 0;
  while (run.step(at)) steps++;
  run.idleUntil(at);
  return steps;
}

function reloaded(run: Run): Run {
  const record = run.record(() => true);
  const again = Run.from(record);
  again.goTo(record.moment, () => false);
  return again;
}

it('[LG10] replays nothing for Undo and little for a nearby moment, also after a reload', () => {
  const first = new Run({ ...base, preset: { nodes: 2, pods: 4, services: 2 } });
  const start = first.stamp().at;
  for (let i = 0; i < 16_000; i++) first.step(Infinity);
  first.command({ do: 'request', method: 'DELETE', path: PODS });
  for (let i = 0; i < 500; i++) first.step(Infinity);
  const undo = lastChange(first) - 1;
  const middle = Math.floor((start + undo) / 2);
  const hashes = [reloaded(first), first].map((run) => {
    expect(seek(run, undo)).toBe(0);
    expect(run.commands).toEqual([]);
    expect(seek(run, middle)).toBeGreaterThan(6000);
    expect(seek(run, middle - SECOND)).toBeLessThan(1000);
    seek(run, start + 20 * SECOND);
    expect(seek(run, start + 20 * SECOND + 1)).toBeLessThan(20);
    seek(run, undo);
    run.command({ do: 'addWorker' });
    expect(run.commands).toHaveLength(1);
    return run.cluster.sim.hash();
  });
  expect(new Set(hashes)).toEqual(new Set([reloaded(first).cluster.sim.hash()]));
});

it('[LG11] refuses a preset that does not fit beside those of other profiles', () => {
  const runOf = (id: string) => ({ cluster: { config: scenarioConfig(id, 1) } }) as Run;
  const others = new Map([
    ['lab', runOf('large')],
    ['dev', runOf('small')],
  ]);
  expect(() => checkRoom(scenarioConfig('large-500', 1), others)).not.toThrow();
  expect(() => checkRoom(scenarioConfig('large', 1), others)).toThrow(/profiles with one: lab$/);
});
