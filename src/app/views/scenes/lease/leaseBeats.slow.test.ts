import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../../engine/api/ClusterCommand.ts';
import type { Lease } from '../../../../engine/api/coordination/lease/fields.ts';
import { parseRfc3339 } from '../../../../engine/sim/rfc3339.ts';
import { cause, pass, runOf, workOf } from '../../../../tooling/testing/failover.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { takeovers } from '../../../../worker/answers/failover/takeovers.ts';
import { newestMember } from '../../../../worker/simulated/newestMember.ts';
import type { Run } from '../../../../worker/run/Run.ts';
import TEXTS from './lease.en.json' with { type: 'json' };
import { leaseBeats, leaseMoment, leaseWords } from './leaseBeats.ts';

const SCHEDULER = 'kube-scheduler';
const MANAGER = 'kube-controller-manager';

/** Returns the versions of a Lease in etcd's history. */
function writesOf(run: Run, lease: string): readonly { machine: string; at: number }[] {
  const { history } = newestMember(run.cluster).state;
  return history
    .slice(history.first, history.end)
    .filter((c) => c.kv.key === `/registry/leases/kube-system/${lease}`)
    .map((c) => (c.kv.value as Lease).spec!)
    .map((s) => ({ machine: s.holderIdentity!.split('_')[0]!, at: parseRfc3339(s.renewTime!)! }));
}

function holderOf(run: Run, lease: string): string {
  return writesOf(run, lease).at(-1)!.machine;
}

/** Requests the scene at the first takeover, and compares it with the writes and reads that follow. */
function play(run: Run, fault: Fault, meanwhile?: () => void) {
  const { sim } = run.cluster;
  pass(run, 6);
  const root = cause(run, fault);
  pass(run, 0.5);
  meanwhile?.();
  while (workOf(run, root, /^BecameLeader$/).length === 0) pass(run, 0.1);
  const hash = sim.hash();
  const all = takeovers(run, { at: workOf(run, root, /^BecameLeader$/)[0]!.at });
  expect(sim.hash()).toBe(hash);
  pass(run, 12);
  for (const t of all) {
    const writes = writesOf(run, t.lease).filter(
      (w) => w.at >= t.renewals[0]! && w.at <= t.takenAt,
    );
    expect(writes).toEqual([
      ...t.renewals.map((at) => ({ machine: t.machines[t.from], at })),
      ...(t.releasedAt === undefined ? [] : [{ machine: '', at: t.releasedAt }]),
      { machine: t.machines[t.to], at: t.takenAt },
    ]);
    const rows = [...sim.trace.background(0), ...sim.trace.caused(0)];
    const reads = rows
      .filter((r) => r.verb === 'GET' && r.num === 200 && r.object.endsWith(`/leases/${t.lease}`))
      .filter((r) => r.until >= t.renewals[0]! && r.until <= t.takenAt)
      .map((r) => ({ by: t.machines.indexOf(sim.actor(r.to).machine), at: r.until }));
    expect(t.looks).toEqual(reads.toSorted((a, b) => a.at - b.at));
  }
  const takeover = all[0]!;
  const beats = leaseBeats(takeover);
  const captions = beats.map((b) => leaseWords(takeover, b, all[1]).caption.replace('lease:', ''));
  expect(captions.filter((key) => !(key in TEXTS))).toEqual([]);
  return { all, takeover, captions, stills: beats.map((b) => leaseMoment(takeover, b, b.until)) };
}

describe('the scene of a Lease [WO41]', () => {
  it.each([3, 5, 7])('of %i processes has the times of its writes and reads', (members) => {
    for (let seed = 1; seed <= sweep(4, 2); seed++) {
      const run = runOf(seed, members);
      const target = holderOf(run, SCHEDULER);
      const both = holderOf(run, MANAGER) === target;
      const isCut = seed % 2 === 0;
      const fault: Fault = isCut
        ? { kind: 'partition', target }
        : { kind: 'stop', target, how: 'power' };
      const { takeover, captions, stills } = play(run, fault);
      expect(captions).toEqual([
        `renewed.${SCHEDULER}`,
        isCut ? 'silence.cut' : 'silence.off',
        'expired.end',
        both ? 'taken.both' : `taken.${SCHEDULER}`,
      ]);
      expect(stills.map((m) => `${m.state} ${m.left / 1e6}`)).toEqual([
        'fresh 15',
        'late 1',
        'expired 0',
        'fresh 15',
      ]);
      expect(takeover.machines[stills[3]!.holder]).toBe(holderOf(run, SCHEDULER));
      expect(stills[1]!.contenders.filter((c) => c.says === 'look')).toHaveLength(members - 1);
      expect(stills.flatMap((m) => m.pods)).toEqual([]);
    }
  });

  it('shows the Pods that wait for a scheduler', () => {
    const run = runOf(1, 3);
    const body = {
      metadata: { name: 'web' },
      spec: { containers: [{ name: 'web', image: 'nginx' }] },
    };
    const create = (): void => {
      run.command({ do: 'request', method: 'POST', path: '/api/v1/namespaces/default/pods', body });
    };
    const target = `${holderOf(run, SCHEDULER)}/${SCHEDULER}`;
    const { stills, captions } = play(run, { kind: 'stop', target }, create);
    expect(captions[1]).toBe('silence.stopped');
    expect(stills.map((m) => m.pods.map((p) => p.name).join())).toEqual(['', 'web', 'web', 'web']);
    expect(stills[3]!.pods[0]!.placed).toBe(true);
  });

  it('hands over quickly after a clean stop', () => {
    const run = runOf(1, 3);
    const target = `${holderOf(run, SCHEDULER)}/${SCHEDULER}`;
    const { takeover, captions } = play(run, { kind: 'stop', target, how: 'term' });
    expect(captions).toEqual([`renewed.${SCHEDULER}`, 'released.end', `taken.${SCHEDULER}`]);
    expect(takeover.takenAt - takeover.releasedAt!).toBeLessThan(4.5e6);
  });

  it('lets a restarted controller manager wait for its own old Lease', () => {
    const { takeover, captions } = play(runOf(1, 1), {
      kind: 'restart',
      target: `cp-1/${MANAGER}`,
    });
    expect([takeover.lease, takeover.from, takeover.to]).toEqual([MANAGER, 0, 0]);
    expect(captions[1]).toBe('silence.up');
  });
});
