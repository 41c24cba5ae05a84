import { describe, expect, it } from 'vitest';
import { DATAPLANES } from '../../../engine/api/Dataplane.ts';
import { Cluster } from '../../../engine/Cluster.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { networked, post } from '../../../tooling/testing/networkWorld.ts';
import { connectionsAnswer, explainedRules, rulesAnswer } from './rulesAnswer.ts';
import { trafficAnswer } from './trafficAnswer.ts';

describe('questions about the network', () => {
  it('[WO12] rules and connections of a node, as text', () => {
    const c = networked(1);
    c.sim.runUntil(c.sim.now + 15 * SECOND);
    const rules = rulesAnswer(c, 'worker-1');
    expect(rules).toMatchObject({ mode: 'iptables', running: true });
    expect(JSON.stringify(rules)).toContain('kube-system/kube-dns:dns cluster IP');
    post(c, '/api/v1/namespaces/default/pods', {
      metadata: { name: 'shell' },
      spec: { containers: [{ name: 'c', image: 'nicolaka/netshoot', command: ['sleep', '1d'] }] },
    });
    c.sim.runUntil(c.sim.now + 10 * SECOND);
    const from = { at: 'pod', name: 'default/shell' } as const;
    const root = c.command({ do: 'traffic', from, command: ['nslookup', 'kubernetes'] });
    expect(trafficAnswer(c, root)).toBeUndefined();
    c.sim.runUntil(c.sim.now + SECOND);
    expect(trafficAnswer(c, root)).toMatchObject({ ip: '' });
    const tables = c.machines.map((m) => connectionsAnswer(c, m.name)!);
    const asked = tables.flatMap((x) => x.rows).find((r) => r.service !== '')!;
    expect([asked.state, asked.service]).toEqual(['REPLIED', 'kube-system/kube-dns:dns']);
    expect(asked.seconds).toBeLessThanOrEqual(30);
    expect(tables.map((x) => x.text).join('')).toMatch(
      /^udp {6}17 \d+ src=10\.244\.\d+\.\d+ dst=10\.96\.0\.10 sport=\d+ dport=53 src=10\.244\..* mark=0 use=1$/m,
    );
  });

  it('[WO12] nothing of a node that is not there', () => {
    const c = new Cluster({ seed: 1, controlPlanes: 1, workers: 0 });
    expect(rulesAnswer(c, 'worker-9')).toBeUndefined();
    expect(connectionsAnswer(c, 'worker-9')).toBeUndefined();
  });

  it.each(DATAPLANES)(
    '[WO12] [NW26] the way of a new connection through the lines of mode %s',
    (mode) => {
      const c = networked(2);
      c.command({ do: 'proxyMode', mode });
      c.sim.runUntil(c.sim.now + 15 * SECOND);
      const from = { at: 'node', name: 'worker-1' } as const;
      c.command({ do: 'traffic', from, command: ['dig', '@10.96.0.10', 'kubernetes'] });
      c.sim.runUntil(c.sim.now + SECOND / 2);
      const { judged, matched } = rulesAnswer(c, 'worker-1')!;
      const way = judged.find((j) => j.asked.endsWith('> 10.96.0.10:53'))!;
      const lines = explainedRules(c, 'worker-1').flatMap((g) => g.lines);
      const met = way.lines.map((id) => lines.find((l) => l.id === id)?.text);
      expect(met).not.toContain(undefined);
      expect(way.lines.every((id) => matched[id]! > 0)).toBe(true);
      const target = way.sent.slice(way.sent.indexOf('> ') + 2);
      expect(lines.find((l) => l.id === way.decided)!.text.replaceAll(' . ', ':')).toContain(
        target,
      );
    },
  );

  it.each(['iptables', 'nftables', 'ipvs', 'ebpf'] as const)(
    '[WO15] what the last sync of mode %s changed, and how long syncs took',
    (mode) => {
      const c = networked(3);
      c.command({ do: 'proxyMode', mode });
      c.sim.runUntil(c.sim.now + 15 * SECOND);
      const before = rulesAnswer(c, 'worker-1')!;
      expect(before.syncs.at(-1)).toMatchObject({ full: true });
      post(c, '/api/v1/namespaces/default/services', {
        metadata: { name: 'web' },
        spec: { clusterIP: '10.96.7.7', ports: [{ port: 80 }] },
      });
      c.sim.runUntil(c.sim.now + 5 * SECOND);
      const { syncs, change } = rulesAnswer(c, 'worker-1')!;
      expect(syncs.length).toBeGreaterThan(before.syncs.length);
      expect(syncs[0]!.full).toBe(mode === 'ipvs');
      expect(syncs[0]!.us).toBeGreaterThan(mode === 'ebpf' ? 0 : 1000);
      if (mode !== 'ipvs') expect(syncs[0]!.services).toBe(1);
      expect(syncs[0]!.wrote![mode === 'ebpf' ? 'calls' : 'lines']).toBeGreaterThan(0);
      expect(change.added.join('\n')).toContain('10.96.7.7');
      expect(change.addedCount).toBeLessThan(8);
    },
  );
});
