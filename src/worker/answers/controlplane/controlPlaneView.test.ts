import { describe, expect, it } from 'vitest';
import { Cluster } from '../../../engine/Cluster.ts';
import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { controlPlaneView } from './controlPlaneView.ts';

function booted(controlPlanes: number): Cluster {
  const c = new Cluster({ seed: 1, controlPlanes, workers: 1 });
  c.boot();
  return c;
}

function after(c: Cluster, fault: Fault, seconds: number) {
  c.command({ do: 'fault', fault });
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  return controlPlaneView(c);
}

describe('the control plane from inside [WO18]', () => {
  it('has one leader, equal logs, and leases that are good', () => {
    const v = controlPlaneView(booted(3));
    const leader = v.members.find((m) => m.role === 'leader')!;
    expect(v.members.map((m) => m.leader)).toEqual(Array(3).fill(leader.machine));
    expect(v.quorum).toBe(2);
    const logs = v.members.map((m) => m.log.map((e) => e.term));
    expect(logs).toEqual(Array(3).fill(logs[0]));
    expect(v.leaders.map((l) => l.name)).toEqual(['kube-controller-manager', 'kube-scheduler']);
    for (const l of [...v.leaders, ...v.nodes]) {
      expect(l.holder).not.toBe('');
      expect(l.renewedAt + l.seconds * SECOND).toBeGreaterThan(v.now);
    }
  });

  it('returns the history of leaders after the leader has lost its power', () => {
    const c = booted(3);
    const old = controlPlaneView(c).members.find((m) => m.role === 'leader')!;
    const v = after(c, { kind: 'stop', target: old.machine, how: 'power' }, 4);
    const stopped = v.members.find((m) => m.machine === old.machine)!;
    expect(stopped.roles.slice(-2).map((r) => r.role)).toEqual(['leader', 'stopped']);
    const next = v.members.find((m) => m.role === 'leader')!;
    expect(next.term).toBeGreaterThan(old.term);
    expect(next.roles.slice(-3).map((r) => r.role)).toEqual(['follower', 'candidate', 'leader']);
    const silence = next.roles.at(-1)!.from - stopped.roles.at(-1)!.from;
    expect(silence).toBeGreaterThan(0.9 * SECOND);
    expect(silence).toBeLessThan(3 * SECOND);
  });

  it('marks what a leader without a majority wrote in vain', () => {
    const c = booted(3);
    const old = controlPlaneView(c).members.find((m) => m.role === 'leader')!;
    const v = after(c, { kind: 'partition', target: old.machine }, 4);
    const alone = v.members.find((m) => m.machine === old.machine)!;
    expect(alone.cutOff).toBe(true);
    expect(alone.role).not.toBe('leader');
    const doomed = alone.log.filter((e) => e.doomed);
    expect(doomed.every((e) => !e.committed && e.term === old.term)).toBe(true);
    const others = v.members.filter((m) => m !== alone);
    expect(others.some((m) => m.role === 'leader')).toBe(true);
    expect(others.flatMap((m) => m.log).some((e) => e.doomed)).toBe(false);
  });

  it('shows writes that wait when no majority is left', () => {
    const c = booted(2);
    const [first, second] = controlPlaneView(c).members;
    const follower = first!.role === 'leader' ? second! : first!;
    after(c, { kind: 'stop', target: follower.machine, how: 'power' }, 0);
    const body = { metadata: { name: 'waits' } };
    c.command({ do: 'request', method: 'POST', path: '/api/v1/namespaces', body });
    c.sim.runUntil(c.sim.now + SECOND / 2);
    const v = controlPlaneView(c);
    expect(v.quorum).toBe(2);
    expect(v.waiting.count).toBeGreaterThan(0);
    expect(v.waiting.since).toBeLessThan(v.now);
  });
});
