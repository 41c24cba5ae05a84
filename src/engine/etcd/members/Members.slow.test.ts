import { describe, expect, it } from 'vitest';
import { EtcdScene } from '../../../tooling/testing/EtcdScene.ts';
import { act, checkHistory, disturb } from '../../../tooling/testing/etcdSwarm.ts';
import { MS, SECOND } from '../../sim/time.ts';
import type { EtcdRequest, EtcdResponse } from '../EtcdApi.ts';
import { appliedCluster } from './newestProcess.ts';

const urlOf = (i: number): string => `http://10.0.0.${11 + i}:2380`;

const add = (i: number, isLearner: boolean): EtcdRequest => ({
  type: 'memberAdd',
  peerUrls: [urlOf(i)],
  isLearner,
});

function running(seed: number, size: number, spare = 1): EtcdScene {
  const s = new EtcdScene(seed, size, spare);
  s.run(6 * SECOND);
  s.put(0, 'k', 'before');
  return s;
}

const keyOf = (response: EtcdResponse): string => (response.type === 'members' ? response.key : '');
const quorums = (s: EtcdScene): number[] =>
  s.members.flatMap((m) => (m.up ? m.etcd.raft.quorum : []));

describe('the members of etcd', () => {
  it('[RA10] a learner catches up without a vote, and its promotion makes the majority 3', () => {
    const s = running(1, 3);
    const follower = s.members.findIndex((m) => m !== s.leader());
    const key = keyOf(s.ask(follower, add(3, true)).response);
    const promote = () => s.ask(follower, { type: 'memberPromote', key }).response;
    expect(promote()).toMatchObject({ reason: 'learnerNotReady' });
    s.join(3, appliedCluster(s.members));
    s.run(SECOND);
    expect(s.etcds[3]!.state.kvs.get('k')?.value).toBe('before');
    expect(s.put(3, 'k', 1).response).toMatchObject({ reason: 'learner' });
    expect(quorums(s)).toEqual([2, 2, 2, 2]);
    expect(promote().type).toBe('members');
    expect(quorums(s)).toEqual([3, 3, 3, 3]);
    expect(s.etcds[0]!.state.cluster.members[3]).toMatchObject({ name: 'cp-4', isLearner: false });
  });

  it('[RA10] a learner does not help a leader to a majority, and never campaigns', () => {
    const s = running(2, 2);
    s.ask(0, add(2, true));
    s.join(2, appliedCluster(s.members));
    s.run(SECOND);
    const leader = s.members.indexOf(s.leader()!);
    s.sim.stop(s.members[1 - leader]!, 'power');
    expect(s.put(leader, 'k', 1).response.type).toBe('error');
    expect(s.leader()).toBeUndefined();
    expect(s.etcds[2]!.state.roles.map((r) => r.role)).toEqual(['follower']);
  });

  it('[RA11] a voter that is added to a cluster of one stops it until it starts', () => {
    const s = running(3, 1);
    s.ask(0, add(1, false));
    expect(s.put(0, 'k', 1).response.type).toBe('error');
    expect(s.leader()).toBeUndefined();
    s.join(1, appliedCluster(s.members));
    s.run(4 * SECOND);
    expect(s.put(1, 'k', 2).response.type).toBe('txn');
  });

  it('[RA11] drops a change while the one before is not applied', () => {
    const s = running(4, 3, 2);
    const at = s.members.indexOf(s.leader()!);
    const { client } = s.clients[at]!;
    for (const i of [3, 4]) client.call(s.members[at]!, add(i, false));
    s.run(8 * SECOND);
    const answers = client.answers.slice(-2).map((a) => a.response);
    expect(answers).toMatchObject([{ type: 'members' }, { reason: 'timeout' }]);
    expect(appliedCluster(s.members).members).toHaveLength(4);
  });

  it('[RA12] a leader that is removed steps down and ends, and the others elect one', () => {
    const s = running(5, 3);
    const old = s.leader()!;
    const { key } = old.etcd.members.own()!;
    expect(s.ask(s.members.indexOf(old), { type: 'memberRemove', key }).response.type).toBe(
      'members',
    );
    s.run(4 * SECOND);
    expect(old.etcd.state.roles.slice(-2).map((r) => r.role)).toEqual(['follower', 'stopped']);
    expect(s.leader()!.etcd.status()).toMatchObject({ members: 2, quorum: 2 });
  });

  it('[RA12] a member that was removed while it was down ends after its start', () => {
    const s = running(6, 3);
    const away = s.members.slice(1, 3).find((m) => m !== s.leader())!;
    s.sim.stop(away, 'power');
    s.ask(0, { type: 'memberRemove', key: away.etcd.members.own()!.key });
    s.sim.start(away);
    s.run(SECOND);
    expect(away.up).toBe(false);
  });
});

/** Starts the added members whose machines are free. */
function joinAll(s: EtcdScene): void {
  const cluster = appliedCluster(s.members);
  s.members.forEach((m, i) => {
    const member = cluster.members.find((x) => x.peerUrls[0] === urlOf(i));
    if (member && !m.up && m.etcd.state.id !== member.id) s.join(i, cluster);
  });
}

/** Sends a random change to a random process; it does not wait for the change before. */
function change(s: EtcdScene): void {
  const { prng } = s.sim;
  const { members } = appliedCluster(s.members);
  const { key, isLearner } = members[prng.int(members.length)]!;
  const free = s.members.findIndex((m) => !members.some((x) => x.id === m.etcd.state.id));
  const removes = members.filter((m) => !m.isLearner).length > 3 && prng.chance(1, 2);
  const at = prng.int(s.members.length);
  const request: EtcdRequest =
    removes || isLearner || free < 0
      ? { type: removes ? 'memberRemove' : 'memberPromote', key }
      : add(free, prng.chance(1, 2));
  s.clients[at]!.client.call(s.members[at]!, request);
}

describe('etcd swarm with changes of members', () => {
  const seeds = Number(process.env['KUBARIUM_SEEDS'] ?? 60);

  it(`[RA13] keeps Raft's invariants and one linearizable history (${seeds} seeds)`, () => {
    const total = { added: 0, removed: 0, calls: 0 };
    for (let seed = 1; seed <= seeds; seed++) {
      const s = new EtcdScene(seed, 3, 2);
      try {
        s.run(3 * SECOND);
        for (let n = 1; n <= 80; n++) {
          for (const e of s.etcds)
            e.state.settings = { ...e.state.settings, isStrict: seed % 3 === 0 };
          act(s, n);
          while (s.sim.prng.chance(1, 3)) change(s);
          if (s.sim.prng.chance(1, 2)) joinAll(s);
          if (s.sim.prng.chance(1, 6)) disturb(s);
          s.run(s.sim.prng.int(300) * MS);
        }
        s.sim.network.links.clear();
        for (let round = 0; round < 3; round++) {
          for (const m of s.members) if (m.etcd.members.own()) s.sim.start(m);
          joinAll(s);
          s.run(5 * SECOND);
        }
        const { members, removed } = appliedCluster(s.members);
        const { applied } = s.leader()!.etcd.state;
        const states = members.map(
          (m) => s.leader()!.etcd.members.process(m.id)?.etcd.state.applied,
        );
        expect(states).toEqual(members.map(() => applied));
        total.added += members.length + removed.length - 3;
        total.removed += removed.length;
        total.calls += checkHistory(s);
      } catch (error) {
        throw new Error(`seed ${seed}`, { cause: error });
      }
    }
    for (const count of Object.values(total)) expect(count).toBeGreaterThan(seeds);
  });
});
