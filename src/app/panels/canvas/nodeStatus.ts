import type { NodeRow } from '../../../protocol/rows.ts';
import { NODE_MARKS, nodeStateOf } from '../../base/draw/things.ts';
import type { MarkName } from '../../base/kit/marks.ts';

/** The mark of a node's state. */
export function nodeMark(n: NodeRow): MarkName {
  return NODE_MARKS[nodeStateOf(n)];
}

/** Returns a node's status as `kubectl get nodes` prints it. */
export function nodeStatus(n: NodeRow): string {
  const ready = n.status === 'Ready' ? 'Ready' : 'NotReady';
  return n.schedulable ? ready : `${ready},SchedulingDisabled`;
}
