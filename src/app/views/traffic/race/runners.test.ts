import { expect, it } from 'vitest';
import { axisEnd, rungsFor, runners, verdictOf, winners } from './runners.ts';
import { nextCount } from '../services/serviceCount.ts';
import { SERVICES_MAX } from '../../../../protocol/servicesMax.ts';

it('only the modes with a list of rules grow with the Services', () => {
  const [few, many] = [runners(3, 'iptables-legacy'), runners(10_000, 'iptables-legacy')];
  expect(many.map((r, i) => r.total > few[i]!.total)).toEqual([true, true, false, false, false]);
  const grown = many.map((r, i) => rungsFor(r.compared) > rungsFor(few[i]!.compared));
  expect(grown).toEqual([true, true, false, false, false]);
  expect([verdictOf(few).key, verdictOf(many).key]).toEqual(['tie', 'grown']);
  expect(few.filter((r) => r.basis === 'assumed').map((r) => r.mode)).toEqual(['ipvs']);
});

it('iptables shares the win only with few Services, and the lower bound of ebpf never wins', () => {
  const [nftables, ebpf] = runners(3, 'iptables-legacy').slice(-2);
  expect(ebpf!.total).toBeLessThan(nftables!.total);
  expect(winners(runners(3, 'iptables-legacy'))).toEqual(['iptables', 'ipvs', 'nftables']);
  expect(winners(runners(10_000, 'iptables-legacy'))).toEqual(['ipvs', 'nftables']);
});

it.each([
  ['iptables-legacy', 200],
  ['iptables-nft', 500],
] as const)('the axis of %s ends at %i µs, and only userspace passes it', (backEnd, us) => {
  expect(axisEnd(backEnd)).toBe(us);
  const beyond = runners(SERVICES_MAX, backEnd).filter((r) => r.total > us);
  expect(beyond.map((r) => r.mode)).toEqual(['userspace']);
});

it.each([
  [3, 4, 1000],
  [1000, 1001, 2000],
  [1000, 999, 3],
  [2500, 2499, 2000],
  [3, 9870, 10_000],
  [3, 130, 100],
  [10_000, 3, 3],
])('the slider at %i, set to %i, moves to %i', (old, input, count) => {
  expect(nextCount(old, input, 3)).toBe(count);
});
