import { beforeAll, describe, expect, it } from 'vitest';
import { expectedEnd } from '../../tooling/testing/packets/expectedEnd.ts';
import { printedRules } from '../../tooling/testing/packets/printedRules.ts';
import type { Probe } from '../../tooling/testing/packets/Prober.ts';
import { Prober } from '../../tooling/testing/packets/Prober.ts';
import type { RandomWorld } from '../../tooling/testing/packets/randomServices.ts';
import { randomWorld } from '../../tooling/testing/packets/randomServices.ts';
import { sweep } from '../../tooling/testing/sweep.ts';
import type { ProxyMode } from '../api/ProxyMode.ts';
import type { Cluster } from '../Cluster.ts';
import { Prng } from '../sim/Prng.ts';
import { SECOND } from '../sim/time.ts';
import { reversed } from './kernel/Conntrack.ts';
import type { NodeRules } from './kernel/NodeRules.ts';
import { netfilterOf } from './netfilter/netfilterOf.ts';
import { IpvsBalancer } from './netfilter/IpvsBalancer.ts';
import { judgeAtNode } from './netfilter/judgeAtNode.ts';
import type { HookPacket } from './netfilter/Netfilter.ts';
import { NO_RECENT } from './netfilter/RecentList.ts';
import type { Flight } from './path/Flight.ts';
import { isOwn } from './path/ownAddresses.ts';

const MODES = ['iptables', 'nftables', 'ipvs', 'userspace'] as const;
const WAYS = [...MODES.map((m) => ({ name: m, modes: [m] })), { name: 'all four', modes: MODES }];
const PACKETS = 600;

/** Each machine takes the next of the modes. */
function switchTo(c: Cluster, modes: readonly ProxyMode[]): void {
  c.machines.forEach(({ name }, i) => {
    c.command({ do: 'proxyMode', mode: modes[i % modes.length]!, machine: name });
  });
  c.sim.runUntil(c.sim.now + 5 * SECOND);
  expect(c.sim.faults).toEqual([]);
}

/** Sends `PACKETS` probes and returns those that fail the check. */
function wrong(prober: Prober, check: (p: Probe) => unknown): readonly unknown[] {
  const found: unknown[] = [];
  for (let i = 0; i < PACKETS; i++) {
    const probe = prober.next();
    const said = probe && check(probe);
    if (probe && said !== undefined)
      found.push({ said, packet: probe.packet, to: probe.attempt.to });
  }
  return found;
}

/** Whether the answer is what the sender waits for, and the next packet follows the first. */
function isAnswered(prober: Prober, { attempt, origin, packet }: Probe, there: Flight): boolean {
  const { end } = there;
  if (end.end !== 'pod' && end.end !== 'host') return false;
  const from = { from: end.end, machine: end.machine };
  const back = prober.fly(from, reversed(there.packet), 'answer');
  const isHome = back.end.end === attempt.from;
  const next = prober.fly(origin, packet, 'data');
  expect([next.end, next.packet]).toEqual([end, there.packet]);
  return isHome && JSON.stringify(back.packet) === JSON.stringify(reversed(packet));
}

/** Returns the rules' verdict on a packet; its port determines random choices. */
function verdict(c: Cluster, rules: NodeRules, p: Probe): string {
  const n = netfilterOf(rules, new IpvsBalancer());
  const { from, judge, machine } = p.attempt;
  const m = c.fabric.byName(judge.name)!;
  const interfaces = { pod: 'cni0', host: '', outside: 'eth0' };
  const inInterface = machine === judge.name ? interfaces[from] : 'eth0';
  const packet: HookPacket = { ...p.packet, inInterface, mark: 0, state: 'NEW', dnat: false };
  const prng = new Prng(p.packet.sport);
  const chance = (of: number): boolean => prng.int(of) === 0;
  const env = { isLocal: (ip: string) => isOwn(c.fabric, m, ip), chance, recent: NO_RECENT };
  const { end, to, masquerade } = judgeAtNode(n, packet, { ...env, redirectTo: m.ip });
  return JSON.stringify({ end, to, masquerade });
}

describe.each(sweep([1, 2, 3], [1]))(
  'random Services and packets in a running cluster, seed %i',
  (seed) => {
    const world: RandomWorld = randomWorld(seed);
    const { cluster: c, backends } = world;
    const prober = new Prober(world, seed);

    describe.each(WAYS)('mode: $name', ({ modes }) => {
      beforeAll(() => switchTo(c, modes));

      it('[NW28] a packet ends where its Service says, and its answer finds back', () => {
        const bad = wrong(prober, (p) => {
          const there = prober.fly(p.origin, p.packet, 'open');
          const want = expectedEnd(p.attempt, backends);
          const { end } = there.end;
          if (end !== want.end) return { want, end };
          if (end === 'pod' && !want.ips.includes(there.packet.dst)) return { want, there };
          const answered = isAnswered(prober, p, there);
          return answered === want.answered ? undefined : { want, answered };
        });
        expect(bad).toEqual([]);
      });

      it('[PX13] rules that were printed and read again judge it alike', () => {
        const rules = new Map(c.kernels.map((k) => [k.machine, k.kernel.state.rules!]));
        const printed = new Map([...rules].map(([machine, r]) => [machine, printedRules(r)]));
        const bad = wrong(prober, (p) => {
          const { name } = p.attempt.judge;
          const [data, text] = [rules, printed].map((all) => verdict(c, all.get(name)!, p));
          return data === text ? undefined : { data, text };
        });
        expect(bad).toEqual([]);
      });
    });
  },
);
