import { expect } from 'vitest';
import { newestProcess } from '../../engine/etcd/members/newestProcess.ts';
import { MS } from '../../engine/sim/time.ts';
import type { EtcdScene } from './EtcdScene.ts';
import { put } from './EtcdScene.ts';

/** Stops, starts, cuts and slows things at random. */
export function disturb(s: EtcdScene): void {
  const { prng } = s.sim;
  const m = s.members[prng.int(s.members.length)]!;
  const other = s.members[prng.int(s.members.length)]!;
  const down = s.members.filter((x) => !x.up && x.etcd.members.own());
  switch (prng.int(6)) {
    case 0:
      if (down.length === 0 || prng.chance(1, 8))
        s.sim.stop(m, prng.chance(1, 2) ? 'kill' : 'power');
      break;
    case 1:
    case 2:
      if (down.length > 0) s.sim.start(down[prng.int(down.length)]!);
      break;
    case 3:
      if (m !== other) {
        s.sim.network.set(m.machine, other.machine, {
          lossPpm: prng.int(300_000),
          jitterUs: prng.int(50 * MS),
          cut: prng.chance(1, 3),
        });
      }
      break;
    default:
      if (m !== other) s.sim.network.reset(m.machine, other.machine);
  }
}

/** A random call of a client on one of three keys. */
export function act(s: EtcdScene, n: number): void {
  const { prng } = s.sim;
  const i = prng.int(s.members.length);
  const key = `k${prng.int(3)}`;
  const { client } = s.clients[i]!;
  if (prng.chance(1, 3)) client.call(s.members[i]!, { type: 'range', key });
  else client.call(s.members[i]!, put(key, n));
}

/**
 * Checks linearizability: revisions order all writes; a call that ended before another began
 * precedes it; every read returns exactly the newest write at its revision.
 */
export function checkHistory(s: EtcdScene): number {
  const all = s.clients.flatMap((c) => c.client.answers);
  const done = all.filter((a) => a.response.type !== 'error').sort((x, y) => x.start - y.start);
  const byEnd = done.slice().sort((x, y) => x.end - y.end);
  let floor = 0;
  let j = 0;
  const { history } = newestProcess(s.members).etcd.state;
  const truth = new Map<number, { key: string; value: unknown }>();
  history.range(history.first, history.end, (c) => {
    truth.set(c.revision, { key: c.kv.key, value: c.kv.value });
  });
  for (const a of done) {
    while (j < byEnd.length && byEnd[j]!.end < a.start) {
      floor = Math.max(floor, byEnd[j++]!.response.revision);
    }
    const { revision } = a.response;
    if (a.request.type === 'txn') {
      if (revision <= floor) throw new Error(`write ${revision} after ${floor}`);
      const op = a.request.success[0]!;
      expect(truth.get(revision)).toEqual({
        key: op.key,
        value: op.op === 'put' ? op.value : undefined,
      });
    } else if (a.response.type === 'range') {
      if (revision < floor) throw new Error(`read at ${revision} after ${floor}`);
      let newest = 0;
      const { key } = a.request as { key: string };
      for (const [r, c] of truth) if (c.key === key && r <= revision) newest = r;
      expect(a.response.kvs[0]?.modRevision ?? 0).toBe(newest);
    }
  }
  return done.length;
}
