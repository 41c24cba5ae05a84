import { expect, it } from 'vitest';
import { SECOND } from '../engine/sim/time.ts';
import { scenarioConfig } from '../scenarios/scenarios.ts';
import { HostPage, POD, PODS } from './HostPage.ts';
import type { KeyframeAt } from './past/Branch.ts';
import { thinnedPreset } from './past/thinned.ts';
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
  const { sampling, proxy, rollout } = page.order({ ask: 'experiments' })!;
  expect(sampling.last).toMatchObject({ nodes: 111, examined: 101 });
  expect(proxy).toMatchObject({ machine: 'worker-1', inForce: 'nftables' });
  expect(proxy!.modes.map((p) => [p.mode, p.rules > 50])).toEqual([
    ['iptables', true],
    ['nftables', false],
  ]);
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
  expect(page.order({ ask: 'start', config, input })).toEqual({ divergedAt: -1 });
  expect(page.hash()).toBe(last);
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

it('[LG8] keeps four keyframes of 5,000 nodes, among them the first and the newest', () => {
  let kept: readonly KeyframeAt[] = [];
  for (let step = 0; step <= 100; step++) {
    kept = thinnedPreset([...kept, { stamp: { step } } as KeyframeAt], {
      nodes: 5000,
      pods: 1,
      services: 1,
    });
  }
  expect(kept.map((k) => k.stamp.step)).toEqual([0, expect.any(Number), expect.any(Number), 100]);
});
