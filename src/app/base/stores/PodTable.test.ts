import { describe, expect, it } from 'vitest';
import type { PodRow } from '../../../protocol/rows.ts';
import { mirror, readCluster } from './clusterStore.ts';
import { rowListeners } from './rowListeners.ts';

function pod(uid: string, node: string, status = 'Running'): PodRow {
  const where = { namespace: 'default', name: uid, node, ip: '', note: '', owner: '', labels: {} };
  const state = { status, class: 'good' as const, ready: 1, containers: 1, restarts: 0 };
  return { uid, ...where, ...state, workload: uid, milliCPU: 0, memory: 0, wait: null };
}

let version = 0;

function say(pods: readonly PodRow[], gone: readonly string[] = [], epoch = 1): void {
  const nothing = { components: [], nodes: [], objects: [], events: [], trace: [] };
  const head = { type: 'frame', epoch, version: version++, base: false } as const;
  const time = { now: 0, running: true, pace: 1 } as const;
  mirror({ ...head, ...time, ...nothing, pods, gone: { pods: gone } });
}

/** Returns the keys whose listeners are notified during `act`. */
function told(keys: readonly string[], act: () => void): readonly string[] {
  const heard: string[] = [];
  const stops = keys.map((k) => rowListeners.listen(k, () => heard.push(k)));
  act();
  stops.forEach((f) => f());
  return heard;
}

const ALL = ['a', 'b', 'on/w1', 'on/w2'];

describe('the mirror of Pods', () => {
  it('notifies only the listeners of what changed', () => {
    say([pod('a', 'w1'), pod('b', 'w2')]);
    expect(told(ALL, () => say([pod('a', 'w1', 'Completed'), pod('b', 'w2')]))).toEqual([
      'a',
      'on/w1',
    ]);
    expect(told(ALL, () => say([pod('a', 'w1', 'Completed')]))).toEqual([]);
  });

  it('moves a Pod to its node, and takes it away', () => {
    say([pod('a', 'w1'), pod('b', 'w2')]);
    const before = readCluster().pods;
    expect(told(ALL, () => say([pod('b', 'w1')]))).toEqual(['b', 'on/w2', 'on/w1']);
    expect(readCluster().podsOn).toMatchObject({ w1: ['a', 'b'], w2: [] });
    expect(readCluster().pods).not.toBe(before);
    say([], ['a']);
    expect(readCluster().podsOn['w1']).toEqual(['b']);
    expect(readCluster().pods.get('a')).toBeUndefined();
  });

  it('notifies all listeners of another moment', () => {
    say([pod('a', 'w1')]);
    expect(told(ALL, () => say([pod('b', 'w2')], [], 2))).toEqual(ALL);
    expect(readCluster().pods.size).toBe(1);
  });
});
