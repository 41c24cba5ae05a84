import { expect, it } from 'vitest';
import type { PodRow } from '../../../protocol/rows.ts';
import { PodTable } from '../../base/stores/PodTable.ts';
import { labelsIn } from './useWorkloadLabels.ts';

it('an orphaned Pod gets a label, and a new status changes none', () => {
  const mirror = {};
  const pod = { uid: '1', namespace: 'shop', workload: 'db', status: 'Pending' } as PodRow;
  let pods = new PodTable();
  const labelsAfter = (change: Partial<PodRow>) => {
    pods = pods.patch([{ ...pod, ...change }], []).table;
    return labelsIn(mirror, pods);
  };
  expect(labelsAfter({})).toBe(labelsAfter({ status: 'Running' }));
  expect([...labelsAfter({ workload: 'db-0' }).keys()]).toEqual(['shop/db-0']);
});
