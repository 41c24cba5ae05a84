import { describe, expect, it } from 'vitest';
import { MS, SECOND } from '../sim/time.ts';
import { EtcdScene as Scene, put } from '../../tooling/testing/EtcdScene.ts';
import { act, checkHistory, disturb } from '../../tooling/testing/etcdSwarm.ts';
import { sweep } from '../../tooling/testing/sweep.ts';
import type { Etcd } from './Etcd.ts';

function values(e: Etcd): [string, unknown][] {
  return e.store.range('a', 'z').kvs.map((kv) => [kv.key, kv.value]);
}

describe('etcd', () => {
  it('[RA1] elects one leader within the election timeouts and keeps it', () => {
    const s = new Scene(1);
    s.run(5 * SECOND);
    const leader = s.leader()!;
    expect(leader.etcd.status().quorum).toBe(2);
    const term = leader.etcd.state.term;
    s.run(60 * SECOND);
    expect(s.leader()).toBe(leader);
    expect(leader.etcd.state.term).toBe(term);
  });

  it('[RA2] takes a write at a follower, commits it by majority, applies it everywhere', () => {
    const s = new Scene(2);
    s.run(5 * SECOND);
    const follower = s.members.findIndex((m) => m !== s.leader());
    const answer = s.put(follower, 'k', 'v');
    expect(answer.response).toMatchObject({ type: 'txn', succeeded: true, revision: 2 });
    expect(answer.end - answer.start).toBeLessThan(6 * MS);
    s.run(SECOND);
    for (const e of s.etcds) expect(values(e)).toEqual([['k', 'v']]);
  });

  it('[RA3] loses its leader, elects another, and the old one comes back as follower', () => {
    const s = new Scene(3);
    s.run(5 * SECOND);
    const old = s.leader()!;
    s.sim.stop(old, 'power');
    s.run(5 * SECOND);
    const next = s.leader()!;
    expect(next).not.toBe(old);
    const answer = s.put(s.members.indexOf(next), 'k', 1);
    expect(answer.response.type).toBe('txn');
    s.sim.start(old);
    s.run(3 * SECOND);
    expect(old.etcd.state.role).toBe('follower');
    expect(values(old.etcd)).toEqual([['k', 1]]);
  });

  it('[RA4] serves no write without a quorum, and says so', () => {
    const s = new Scene(4);
    s.run(5 * SECOND);
    const stay = s.members.indexOf(s.leader()!);
    for (const m of s.members) if (m !== s.members[stay]) s.sim.stop(m, 'kill');
    const answer = s.put(stay, 'k', 1);
    expect(answer.response).toMatchObject({ type: 'error' });
    expect(values(s.etcds[stay]!)).toEqual([]);
  });

  it('[RA5] a partitioned leader steps down and its term does not disturb the others', () => {
    const s = new Scene(5);
    s.run(5 * SECOND);
    const old = s.leader()!;
    for (const m of s.members) {
      if (m === old) continue;
      s.sim.network.set(m.machine, old.machine, { cut: true });
      s.sim.network.set(old.machine, m.machine, { cut: true });
    }
    s.run(5 * SECOND);
    expect(old.etcd.state.role).not.toBe('leader');
    const next = s.leader()!;
    const term = next.etcd.state.term;
    for (const m of s.members) {
      s.sim.network.reset(m.machine, old.machine);
      s.sim.network.reset(old.machine, m.machine);
    }
    s.run(5 * SECOND);
    expect(s.leader()).toBe(next);
    expect(next.etcd.state.term).toBe(term);
  });

  it('[RA6] brings a member up by a snapshot when the log no longer reaches back', () => {
    const s = new Scene(6);
    s.run(3 * SECOND);
    const away = s.members.findIndex((m) => m !== s.leader());
    s.sim.stop(s.members[away]!, 'power');
    const at = s.members.indexOf(s.leader()!);
    const { client } = s.clients[at]!;
    for (let i = 0; i < 16_000; i++) client.call(s.members[at]!, put(`k${i % 50}`, i));
    s.run(5 * SECOND);
    expect(s.etcds[at]!.state.log.first).toBeGreaterThan(1);
    s.sim.start(s.members[away]!);
    s.run(3 * SECOND);
    expect(values(s.etcds[away]!)).toEqual(values(s.etcds[at]!));
  });

  it.each([
    { compact: 0, events: 16_000, closed: [] },
    { compact: 100, events: 0, closed: ['compacted'] },
  ])('[RA6] a watch misses no change that a snapshot brings (compacted: $compact)', (c) => {
    const s = new Scene(6);
    s.run(3 * SECOND);
    const [leader, away] = [s.leader()!, s.members.find((m) => m !== s.leader())!];
    const [writer, watcher] = [leader, away].map((m) => s.clients[s.members.indexOf(m)]!.client);
    watcher!.call(away, { type: 'watch', key: 'k', end: 'l', from: 0 });
    s.sim.network.set(leader.machine, away.machine, { cut: true });
    for (let i = 0; i < 16_000; i++) writer!.call(leader, put(`k${i % 50}`, i));
    s.run(SECOND);
    if (c.compact > 0) writer!.call(leader, { type: 'compact', revision: c.compact });
    s.run(30 * SECOND);
    s.sim.network.reset(leader.machine, away.machine);
    s.run(5 * SECOND);
    expect(away.etcd.state.snapTerm).toBeGreaterThan(0);
    expect([watcher!.events.length, watcher!.closed]).toEqual([c.events, c.closed]);
  });

  it('[RA7] all sizes from 1 to 7 elect a leader; an even one needs one more', () => {
    for (let size = 1; size <= 7; size++) {
      const s = new Scene(70 + size, size);
      s.run(6 * SECOND);
      expect(s.leader()!.etcd.status().quorum).toBe((size >> 1) + 1);
    }
  });

  it('[MV1] watches from a revision, sends puts and deletes with the previous value', () => {
    const s = new Scene(8);
    s.run(4 * SECOND);
    s.put(0, 'a/1', 'x');
    s.put(0, 'b/1', 'y');
    const { client } = s.clients[0]!;
    client.call(s.members[0]!, { type: 'watch', key: 'a/', end: 'a0', from: 2 });
    s.put(0, 'a/1', 'z');
    client.call(s.members[0]!, {
      type: 'txn',
      compare: [{ key: 'a/1', target: 'modRevision', op: '=', value: 4 }],
      success: [{ op: 'delete', key: 'a/1' }],
      failure: [],
    });
    s.run(SECOND);
    expect(client.events.map((e) => [e.type, e.kv.value, e.prev?.value, e.kv.modRevision])).toEqual(
      [
        ['PUT', 'x', undefined, 2],
        ['PUT', 'z', 'x', 4],
        ['DELETE', undefined, 'z', 5],
      ],
    );
  });

  it('[MV2] reads the past until it is compacted', () => {
    const s = new Scene(9);
    s.run(4 * SECOND);
    for (let i = 1; i <= 5; i++) s.put(0, 'a', i);
    const { client } = s.clients[0]!;
    client.call(s.members[0]!, { type: 'range', key: 'a', revision: 4 });
    s.run(SECOND);
    expect(client.answers.at(-1)!.response).toMatchObject({ kvs: [{ value: 3 }] });
    client.call(s.members[0]!, { type: 'compact', revision: 5 });
    s.run(SECOND);
    client.call(s.members[0]!, { type: 'range', key: 'a', revision: 4 });
    s.run(SECOND);
    expect(client.answers.at(-1)!.response).toMatchObject({ type: 'error', reason: 'compacted' });
  });

  it('[MV3] ends a lease that is not renewed, and its keys with it', () => {
    const s = new Scene(10);
    s.run(4 * SECOND);
    const { client } = s.clients[0]!;
    client.call(s.members[0]!, { type: 'leaseGrant', ttlSeconds: 5, lease: 77 });
    s.run(SECOND);
    client.call(s.members[0]!, {
      type: 'txn',
      compare: [],
      success: [{ op: 'put', key: 'a', value: 1, lease: 77 }],
      failure: [],
    });
    s.run(3 * SECOND);
    expect(values(s.etcds[0]!)).toEqual([['a', 1]]);
    s.run(3 * SECOND);
    expect(values(s.etcds[0]!)).toEqual([]);
  });
});

describe('etcd swarm', () => {
  const seeds = Number(process.env['KUBARIUM_SEEDS'] ?? sweep(200, 50));

  it(`[RA8] keeps one linearizable history through faults (${seeds} seeds)`, () => {
    let calls = 0;
    for (let seed = 1; seed <= seeds; seed++) {
      const s = new Scene(seed, seed % 5 === 0 ? 5 : 3);
      try {
        s.run(3 * SECOND);
        for (let n = 1; n <= 60; n++) {
          act(s, n);
          if (s.sim.prng.chance(1, 4)) disturb(s);
          s.run(s.sim.prng.int(300) * MS);
        }
        s.sim.network.links.clear();
        for (const m of s.members) s.sim.start(m);
        s.run(15 * SECOND);
        for (const e of s.etcds) expect(e.state.applied).toBe(s.etcds[0]!.state.applied);
        calls += checkHistory(s);
      } catch (error) {
        throw new Error(`seed ${seed}`, { cause: error });
      }
    }
    expect(calls).toBeGreaterThan(seeds * 15);
  });

  it('[RA9] goes on equally from a keyframe, in place and in a fresh cluster', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const s = new Scene(seed);
      s.run(3 * SECOND);
      for (let n = 0; n < 20; n++) {
        act(s, n);
        s.run(s.sim.prng.int(20) * MS);
      }
      const steps = (x: Scene): string => {
        for (let i = 0; i < 301; i++) x.sim.step();
        return x.sim.hash();
      };
      act(s, 99);
      const key = s.sim.save();
      const end = steps(s);
      s.sim.load(key);
      expect(steps(s)).toBe(end);
      const fresh = new Scene(seed + 1000);
      fresh.sim.load(structuredClone(key));
      expect(steps(fresh)).toBe(end);
    }
  });
});
