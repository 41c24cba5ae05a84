import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { LAB_CLIENT, LAB_CONFIG } from '../../tooling/bench/labNode.ts';
import { PROXY_MODES } from '../api/ProxyMode.ts';
import { MEASURED_ROWS, publishedFigures } from '../network/latency/figures.ts';
import { PUBLISHED } from '../network/latency/published.ts';
import { BACK_ENDS, growingRules, responseTime } from '../network/latency/responseTime.ts';
import type { Place } from './modeLatencies.ts';
import { establishedRules, meetRules, valueAtShare, spread } from './modeLatencies.ts';

function met(services: number, place: Place) {
  const positions = PUBLISHED.positions.value;
  return meetRules(LAB_CONFIG, LAB_CLIENT, services, { place, positions });
}

it('[LB1] the rules that each mode writes grow as the latency model assumes', () => {
  const [one, many] = [met(1, 'last'), met(2001, 'last')];
  for (const mode of PROXY_MODES) {
    const { rules, dialRules } = growingRules(mode, 2000, 1);
    expect(many[mode][0]!.rules - one[mode][0]!.rules).toBe(rules);
    expect(many[mode][0]!.dialRules - one[mode][0]!.dialRules).toBe(dialRules);
  }
});

it('[LB2] the time to the response is within 25 % of each median that we measured', () => {
  const rows = MEASURED_ROWS.filter((r) => r.place === 'random' && r.until === 'reply');
  for (const { mode, services, p50 } of rows) {
    const { total } =
      mode === 'userspace' || mode === 'nftables'
        ? responseTime(BACK_ENDS['iptables-legacy'], mode, services)
        : responseTime(BACK_ENDS[mode], 'iptables', services);
    expect(Math.abs(total / p50 - 1), `${mode} ${services}`).toBeLessThan(0.25);
  }
});

it('[LB3] with the published constants, first packets come near the published chart', () => {
  const all = met(5000, 'any');
  for (const mode of ['iptables', 'nftables'] as const) {
    const p99 = valueAtShare(spread(PUBLISHED, mode, all[mode]), 0.99);
    expect(Math.abs(p99 / publishedFigures(mode, 5000).at(-1)!.us - 1)).toBeLessThan(0.25);
  }
});

it.each(PROXY_MODES)('[LB4] %s: an established connection passes no rules of Services', (mode) => {
  const few = establishedRules(LAB_CONFIG, LAB_CLIENT, mode, 1);
  expect(establishedRules(LAB_CONFIG, LAB_CLIENT, mode, 2000)).toBe(few);
});

it('[LB8] ebpf has the ratio to nftables that was measured, at every size', () => {
  const lines = [1, 2]
    .flatMap((run) => readFileSync(`e2e/recordings/latency/run-${run}.txt`, 'utf8').split('\n'))
    .map((line) => line.split(' '));
  const [hook, rules] = ['ebpf', 'nftables'].map((mode) => lines.filter((l) => l[2] === mode));
  const rounds = hook!.map((l, i) => ({ n: Number(l[0]), ratio: +l[5]! / +rules![i]![5]! }));
  const error = (of: typeof rounds): number => {
    const us = (mode: 'ebpf' | 'nftables') =>
      responseTime(BACK_ENDS['iptables-legacy'], mode, of[0]!.n).total;
    const ratios = of.map((r) => r.ratio).sort((a, b) => a - b);
    return Math.abs(us('ebpf') / us('nftables') - valueAtShare(ratios, 0.5));
  };
  expect(error(rounds)).toBeLessThan(0.01);
  for (const size of new Set(rounds.map((r) => r.n)))
    expect(error(rounds.filter((r) => r.n === size)), String(size)).toBeLessThan(0.03);
});
