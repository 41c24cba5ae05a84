import { expect, it } from 'vitest';
import type { NodeRow, PodRow } from '../../../protocol/rows.ts';
import { nodeModel, sharesOf } from './nodeModel.ts';

function pod(namespace: string, workload: string, milliCPU: number): PodRow {
  return { namespace, workload, milliCPU, memory: 0 } as PodRow;
}

it('adds up requests by workload, the system first, without Pods that have ended', () => {
  const shares = sharesOf([
    pod('default', 'web', 500),
    pod('kube-system', 'coredns', 100),
    pod('shop', 'web', 250),
    pod('default', 'web', 500),
    pod('default', 'idle', 0),
    { ...pod('default', 'web', 500), hasEnded: true },
  ]);
  expect(shares.map((share) => [share.workload?.name, share.milliCPU])).toEqual([
    [undefined, 100],
    ['web', 1000],
    ['web', 250],
  ]);
});

it('leaves out the taints that repeat a role or a state', () => {
  const own = ['gpu=true:NoSchedule', 'node.kubernetes.io/out-of-service:NoExecute'];
  const taints: readonly string[] = [
    'node-role.kubernetes.io/control-plane:NoSchedule',
    'node.kubernetes.io/unschedulable:NoSchedule',
    ...own,
  ];
  expect(nodeModel({ taints } as NodeRow).taints).toEqual(own);
});
