import { expect, it } from 'vitest';
import type { NodeRow } from '../../../protocol/rows.ts';
import { nodeMark, nodeStatus } from './nodeStatus.ts';

it.each<[Partial<NodeRow>, string, string]>([
  [{}, 'n-ready', 'Ready'],
  [{ schedulable: false }, 'n-cordon', 'Ready,SchedulingDisabled'],
  [{ powered: false }, 'unknown', 'Ready'],
  [{ status: 'NotReady' }, 'n-notready', 'NotReady'],
  [
    { status: 'Unknown', powered: false, schedulable: false },
    'n-notready',
    'NotReady,SchedulingDisabled',
  ],
])('a node with %j has the mark %s and the status %s', (changes, mark, status) => {
  const node = { status: 'Ready', powered: true, schedulable: true, ...changes } as NodeRow;
  expect([nodeMark(node), nodeStatus(node)]).toEqual([mark, status]);
});
