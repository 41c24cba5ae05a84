import { describe, expect, it } from 'vitest';
import type { ComponentRow, NodeRow, PodRow } from '../../../../protocol/rows.ts';
import {
  clusterOfRows,
  type ClusterView,
  patched,
  type Rows,
} from '../../../base/stores/ClusterView.ts';
import { type MapChoices, readMap } from './readMap.ts';

const NO_ROWS: Rows = { nodes: [], components: [], pods: [], objects: [], events: [], gone: {} };
const CHOICES: MapChoices = {
  selected: '',
  details: false,
  namespace: '',
  system: false,
  hidesCauses: false,
};

const node = (name: string) =>
  ({ name, controlPlane: name === 'cp-1', status: 'Ready', joined: true }) as NodeRow;
const pod = (uid: string, node: string, more: Partial<PodRow> = {}) =>
  ({ uid, node, namespace: 'shop', workload: 'db', note: '', labels: {}, ...more }) as PodRow;
const etcd = (commit: number, state: ComponentRow['state'] = 'leader') =>
  ({
    id: 'cp-1/etcd',
    machine: 'cp-1',
    binary: 'etcd',
    state,
    raft: { commit, members: 1, quorum: 1, standing: 'voter' },
  }) as ComponentRow;

const start = (): ClusterView =>
  clusterOfRows({
    ...NO_ROWS,
    nodes: ['cp-1', 'worker-1', 'worker-2'].map(node),
    components: [etcd(1)],
    pods: [pod('a', 'worker-1'), pod('b', 'worker-2'), pod('c', '', { note: '0/3 nodes' })],
  });
const after = (cluster: ClusterView, rows: Partial<Rows>): ClusterView => ({
  ...cluster,
  ...patched(cluster, { ...NO_ROWS, ...rows }).rows,
});

describe('reading the map again', () => {
  it('returns the same facts after a change that the map does not show', () => {
    const cluster = start();
    const facts = readMap(cluster, CHOICES);
    expect(readMap(after(cluster, { components: [etcd(2)] }), CHOICES, facts)).toBe(facts);
  });

  it('renews only the machine of a Pod that has changed, or is selected', () => {
    const cluster = start();
    const first = readMap(cluster, CHOICES);
    const later = after(cluster, { pods: [pod('a', 'worker-1', { status: 'Running' })] });
    const second = readMap(later, CHOICES, first);
    const third = readMap(later, { ...CHOICES, selected: 'b' }, second);
    const renewed = (a: typeof first, b: typeof first) =>
      Object.keys(a.machines).filter((name) => a.machines[name] !== b.machines[name]);
    expect([renewed(first, second), renewed(second, third)]).toEqual([['worker-1'], ['worker-2']]);
    expect(third.common).toBe(first.common);
  });

  it('gives an orphaned Pod a label', () => {
    const cluster = start();
    const facts = readMap(cluster, CHOICES);
    const later = after(cluster, { pods: [pod('a', 'worker-1', { workload: 'db-0' })] });
    expect([...readMap(later, CHOICES, facts).common.labels.keys()]).toEqual([
      'shop/db-0',
      'shop/db',
    ]);
  });

  it('keeps earlier counters until the state of their program changes', () => {
    const cluster = start();
    const choices = { ...CHOICES, details: true, counted: cluster.components };
    const commitAfter = (row: ComponentRow) =>
      readMap(after(cluster, { components: [row] }), choices).machines['cp-1']!.programs['etcd']!
        .counters?.raft?.commit;
    expect([commitAfter(etcd(2)), commitAfter(etcd(2, 'follower'))]).toEqual([1, 2]);
  });
});

it('withholds why a Pod waits while causes are hidden', () => {
  const [open, hidden] = [false, true].map((hidesCauses) =>
    readMap(start(), { ...CHOICES, hidesCauses }),
  );
  expect(open!.common.refused.map(({ uid }) => uid)).toEqual(['c']);
  expect(JSON.stringify(hidden)).not.toContain('0/3');
});
