import { expect, it } from 'vitest';
import type { NodeRow } from '../../../protocol/rows.ts';
import { nodeMark, nodeStatus, percentRequested } from './nodeStatus.ts';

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

it('rounds a percentage, which is 0 when nothing is allocatable', () => {
  expect([percentRequested(2, 3), percentRequested(5, 0)]).toEqual([67, 0]);
});
