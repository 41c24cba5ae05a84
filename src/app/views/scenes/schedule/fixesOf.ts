import type { Counterfactual } from '../../../../engine/scheduler/why/counterfactuals.ts';
import type { SchedulingAnswer } from '../../../../protocol/scheduling.ts';
import type { Picture } from './Picture.ts';

/** A change that is offered as a button on a node. */
export interface Fix {
  readonly node: string;
  readonly change: Counterfactual;
  /** The Pod as it is, from which the change differs. */
  readonly pod: unknown;
}

/** The sorts of change, the smallest first. */
const ORDER: readonly Counterfactual['what'][] = [
  'missingNode',
  'uncordon',
  'cpu',
  'memory',
  'affinity',
  'label',
  'toleration',
  'nodeSelector',
  'taint',
  'node',
];
const FIXES_MAX = 2;

/**
 * Chooses the smallest change, and the next smallest on another node. A new worker is offered on
 * the last one, which it resembles. A control-plane node is only offered if nothing else helps.
 */
export function fixesOf(help: SchedulingAnswer['help'], { nodes }: Picture): readonly Fix[] {
  if (!help) return [];
  const all = help.changes
    .toSorted((x, y) => ORDER.indexOf(x.what) - ORDER.indexOf(y.what))
    .flatMap((change) => {
      const isNew = change.what === 'node' || change.what === 'missingNode';
      const node = nodes.findLast((n) => (isNew ? !n.controlPlane : n.name === change.node));
      return node ? [{ node, change }] : [];
    });
  const onWorkers = all.filter((f) => !f.node.controlPlane);
  return (onWorkers.length > 0 ? onWorkers : all)
    .filter((f, i, list) => list.findIndex((other) => other.node === f.node) === i)
    .slice(0, FIXES_MAX)
    .map(({ node, change }) => ({ node: node.name, change, pod: help.pod }));
}
