import type { NodeRow } from '../../../protocol/rows.ts';
import { NODE_MARKS, nodeStateOf } from '../../base/draw/things.ts';
import type { MarkName } from '../../base/kit/marks.ts';

/** The mark of a node's state. */
export function nodeMark(n: NodeRow): MarkName {
  return NODE_MARKS[nodeStateOf(n)];
}

/** Returns the percentage of a node's allocatable that its Pods request, as in `CPU 26 %`. */
export function percentRequested(requested: number, allocatable: number): number {
  return allocatable === 0 ? 0 : Math.round((requested / allocatable) * 100);
}

/** Returns a node's status as `kubectl get nodes` prints it. */
export function nodeStatus(n: NodeRow): string {
  const ready = n.status === 'Ready' ? 'Ready' : 'NotReady';
  return n.schedulable ? ready : `${ready},SchedulingDisabled`;
}
