import { expect, it } from 'vitest';
import { LAB_CLIENT, LAB_CONFIG } from '../bench/labNode.ts';
import type { AnyMode } from '../engine/network/latency/firstPacket.ts';
import { backgroundPorts } from './backgroundPorts.ts';
import type { LabRequest } from './ModeLab.ts';
import { labSources, ModeLab } from './ModeLab.ts';
import { establishedRules } from './modeLatencies.ts';

const asked = backgroundPorts(2001).at(-1)!;

function request(r: Partial<LabRequest>): LabRequest {
  const common = { config: LAB_CONFIG, client: LAB_CLIENT, own: [asked], asked, version: '1' };
  return { ...common, services: 2000, place: 'any', model: 'published', nth: 0, ...r };
}

const MODES: readonly AnyMode[] = ['userspace', 'iptables', 'ipvs', 'nftables'];

it('[LB1] every mode reaches an endpoint, and shows the rule that led there', () => {
  const lab = new ModeLab();
  const endpoints = new Set(asked.endpoints.map((e) => e.address));
  for (const way of lab.ways(request({}))) {
    expect(endpoints).toContain(way.endpoint);
    const lit = way.hops.flatMap((h) => h.lines).filter((l) => l.lit);
    expect(
      lit.some((l) => l.text.includes(asked.port.clusterIP) || l.text.includes(way.endpoint)),
    ).toBe(true);
  }
});

it('[LB1] without endpoints the kernel refuses, and kube-proxy itself has no target', () => {
  const choice = { cluster: [], local: [], reachable: [], hasAny: false };
  const nobody = { ...asked, choice, endpoints: [] };
  const ways = new ModeLab().ways(request({ own: [nobody], asked: nobody }));
  expect(ways.map((w) => w.endpoint)).toEqual(['', '', '', '']);
  expect(ways.map((w) => w.hops.some((h) => h.said.id === 'refused'))).toEqual([
    false,
    true,
    true,
    true,
  ]);
});

it('[LB2] the place in the list matters to iptables and userspace alone', () => {
  const walked = (place: 'first' | 'last'): readonly number[] =>
    new ModeLab()
      .ways(request({ place }))
      .map((w) => w.hops.reduce((n, h) => n + (h.said.id === 'dialled' ? 0 : h.walked), 0));
  const first = walked('first');
  const last = walked('last');
  expect(last.map((n, i) => n - first[i]!)).toEqual([2000, 2000, 0, 0]);
});

it('[LB3] the model comes near the published chart, and every constant names its source', () => {
  const setting = { services: 5000, place: 'any', model: 'published' } as const;
  const all = new ModeLab().latencies(setting, LAB_CONFIG, LAB_CLIENT);
  const [, iptables, , nftables] = all;
  expect(iptables!.p99 / nftables!.p99).toBeGreaterThan(0.75 * 4.2);
  expect(iptables!.p99 / nftables!.p99).toBeLessThan(1.25 * 4.2);
  for (const model of ['published', 'measured', 'measuredNft'] as const) {
    expect(labSources(model).every((s) => s.source !== '')).toBe(true);
  }
});

it.each(MODES)(
  '[LB4] %s: an established connection does not meet the rules of Services',
  (mode) => {
    const few = establishedRules(LAB_CONFIG, LAB_CLIENT, mode, 1);
    expect(establishedRules(LAB_CONFIG, LAB_CLIENT, mode, 2000)).toBe(few);
  },
);

it('[LB5] the same question has the same answer', () => {
  const one = new ModeLab();
  one.ways(request({ nth: 3 }));
  expect(one.ways(request({ nth: 7 }))).toEqual(new ModeLab().ways(request({ nth: 7 })));
});

const other = backgroundPorts(2002).at(-1)!;
const moved = { ...asked, endpoints: other.endpoints, choice: other.choice };

it.each<[string, Partial<LabRequest>]>([
  ['other endpoints', { own: [moved], asked: moved, version: '2' }],
  ['another Service', { own: [other], asked: other }],
  ['more Services', { services: 40 }],
  ['another place', { place: 'last' }],
])('[LB5] the rules of an earlier question do not answer one with %s', (_, change) => {
  const before = { services: 20, place: 'first' } as const;
  const lab = new ModeLab();
  const first = lab.ways(request(before));
  const next = request({ ...before, ...change });
  const fresh = new ModeLab().ways(next);
  expect(fresh).not.toEqual(first);
  expect(lab.ways(next)).toEqual(fresh);
});
