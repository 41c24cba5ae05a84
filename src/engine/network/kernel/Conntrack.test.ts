import { describe, expect, it } from 'vitest';
import { networked } from '../../../tooling/testing/networkWorld.ts';
import type { Cluster } from '../../Cluster.ts';
import { SECOND } from '../../sim/time.ts';
import type { Flag } from '../path/stateAfter.ts';
import { Walker } from '../path/Walker.ts';
import type { Tuple } from './Conntrack.ts';
import { reversed } from './Conntrack.ts';

const COSTS = { vethUs: 8, natUs: 9, ruleUs: 0.006 };

/** From worker-1 to the kubelet of worker-2: no NAT, two kernels. */
function packet(c: Cluster, protocol: Tuple['protocol'], sport: number): Tuple {
  const [, from, to] = c.machines;
  return { protocol, src: from!.ip, sport, dst: to!.ip, dport: 10_250 };
}

function fly(c: Cluster, t: Tuple, flag: Flag, back = false) {
  const machine = c.machines[back ? 2 : 1]!.name;
  const sent = back ? reversed(t) : t;
  return new Walker(c.fabric, c.sim.prng, c.sim.now, COSTS).fly(
    { from: 'host', machine },
    sent,
    flag,
  );
}

/** Returns the state and seconds left of the one connection with this port. */
function entry(c: Cluster, t: Tuple): readonly [string, number] | undefined {
  const found = c.kernels[1]!.kernel.conntrack.find(t, c.sim.now)?.row;
  return found && [found.state, (found.expires - c.sim.now) / SECOND];
}

describe('[NW24] a connection is kept as long as Linux keeps it in its state', () => {
  const c = networked(1);

  it('TCP: asked, established, closed, reset', () => {
    const t = packet(c, 'tcp', 40_000);
    fly(c, t, 'open');
    expect(entry(c, t)).toEqual(['SYN_SENT', 120]);
    fly(c, t, 'answer', true);
    expect(entry(c, t)).toEqual(['ESTABLISHED', 86_400]);
    fly(c, t, 'close', true);
    expect(entry(c, t)).toEqual(['TIME_WAIT', 120]);
    const other = packet(c, 'tcp', 40_001);
    fly(c, other, 'open');
    fly(c, other, 'reset', true);
    expect(entry(c, other)).toEqual(['CLOSE', 10]);
    c.sim.runUntil(c.sim.now + 11 * SECOND);
    expect(entry(c, other)).toBeUndefined();
  });

  it('UDP: 30 s, and 120 s once it is a stream', () => {
    const t = packet(c, 'udp', 40_002);
    fly(c, t, 'open');
    expect(entry(c, t)).toEqual(['UNREPLIED', 30]);
    fly(c, t, 'answer', true);
    expect(entry(c, t)).toEqual(['REPLIED', 30]);
    c.sim.runUntil(c.sim.now + 3 * SECOND);
    fly(c, t, 'data');
    expect(entry(c, t)).toEqual(['ASSURED', 120]);
  });
});

describe('[NW25] the table has a limit', () => {
  it('set by kube-proxy by the number of cores', () => {
    const c = networked(2);
    const { conntrackMax } = c.kernels[1]!.kernel.state;
    expect(conntrackMax).toBe(Math.max(131_072, 32_768 * Number(c.machines[1]!.cpu)));
  });

  it('when it is full new connections are dropped, and established ones continue', () => {
    const c = networked(3);
    const { state } = c.kernels[1]!.kernel;
    const first = packet(c, 'tcp', 41_000);
    fly(c, first, 'open');
    fly(c, first, 'answer', true);
    state.conntrackMax = state.connectionCount;
    const refused = fly(c, packet(c, 'tcp', 41_001), 'open');
    expect(refused.end).toEqual({ end: 'dropped', machine: 'worker-1' });
    expect(refused.hops.at(-1)!.what).toBe('table full');
    expect(state.conntrackFull).toBe(1);
    expect(fly(c, first, 'data').end.end).toBe('host');
  });
});
