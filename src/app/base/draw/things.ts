import type { NodeRow, PodRow } from '../../../protocol/rows.ts';
import type { MarkName } from '../kit/marks.ts';
import './things.css';

// What pictures know about the four things that they share. A picture that does not know a state draws no mark.

/** The class of a state, and its word in kubectl's STATUS column. */
export type Condition = Pick<PodRow, 'class' | 'status'>;

export interface DrawnPod extends Pick<PodRow, 'namespace' | 'name' | 'workload'> {
  readonly condition?: Condition | undefined;
}

export interface DrawnContainer {
  readonly name: string;
  readonly condition?: Condition | undefined;
}

export interface DrawnNode {
  readonly name: string;
  readonly state?: keyof typeof NODE_MARKS | undefined;
}

export interface DrawnService {
  readonly name: string;
  /** Its address, or another short fact for the second line. */
  readonly detail?: string | undefined;
}

export const READY: Condition = { class: 'good', status: 'Running' };
export const NOT_READY: Condition = { class: 'waiting', status: 'Running' };
export const PENDING: Condition = { class: 'waiting', status: 'Pending' };

export const NODE_MARKS = {
  ready: 'n-ready',
  notReady: 'n-notready',
  cordoned: 'n-cordon',
  unknown: 'unknown',
} as const satisfies Record<string, MarkName>;

/** Returns the state that a node is drawn in. */
export function nodeStateOf(node: NodeRow): keyof typeof NODE_MARKS {
  if (node.isUnseen) return 'unknown';
  if (node.status === 'NotReady' || node.status === 'Unknown') return 'notReady';
  // The API still reports Ready, but that is no longer known.
  if (!node.powered) return 'unknown';
  return node.schedulable ? 'ready' : 'cordoned';
}

/** Returns the attributes that give an element of HTML or a group of SVG the look of a thing. */
export function lookOf(
  thing: 'pod' | 'container' | 'node' | 'service',
  state?: string,
  className = '',
) {
  return { className: `${thing}-look ${className}`, 'data-state': state };
}

/** Returns the look of a Pod. A Pending one is dashed, as nothing of it runs yet. */
export function podLook(condition: Condition | undefined, className?: string) {
  return lookOf('pod', condition?.status === 'Pending' ? 'pending' : condition?.class, className);
}
