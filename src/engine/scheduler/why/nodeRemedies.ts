import { CORDON_TAINT } from '../../api/helpers/taintSpec.ts';
import type { Node } from '../../api/core/node/fields.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import { untoleratedTaint } from '../../api/helpers/tolerates.ts';
import { isCondition } from '../../api/helpers/taintSpec.ts';

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** A node that was changed by a command. */
interface NodeChange {
  readonly node: string;
  readonly changedNode: Node;
  readonly command: string;
}

/** Whether a Pod fits a changed node. */
type Fits = (changed: Node) => boolean;

/** Whether a node has the taint of the control plane. */
export function isControlPlane(n: Node): boolean {
  return n.spec?.taints?.some((t) => t.key === CONTROL_PLANE) === true;
}

/** Returns a node without its cordon, and without the taint that follows from that. */
export function uncordoned(n: Node): Node {
  const { unschedulable: _, taints = [], ...spec } = n.spec ?? {};
  return { ...n, spec: { ...spec, taints: taints.filter((t) => t.key !== CORDON_TAINT.key) } };
}

/** Finds a cordoned node that would fit the Pod. */
export function uncordoning(nodes: readonly Node[], fits: Fits): NodeChange | undefined {
  for (const n of nodes) {
    if (!n.spec?.unschedulable) continue;
    const changedNode = uncordoned(n);
    const node = n.metadata?.name ?? '';
    if (!fits(changedNode)) continue;
    return { node, changedNode, command: `kubectl uncordon ${node}` };
  }
  return undefined;
}

/** Finds a user-set taint whose removal lets the Pod fit; control-plane taints stay. */
export function untainting(nodes: readonly Node[], p: PodInfo, fits: Fits): NodeChange | undefined {
  for (const n of nodes) {
    const taint = untoleratedTaint(n.spec?.taints, p.pod.spec?.tolerations);
    if (!taint || isCondition(taint) || taint.key === CONTROL_PLANE) continue;
    const taints = n.spec!.taints!.filter((t) => t !== taint);
    const changedNode = { ...n, spec: { ...n.spec, taints } };
    const node = n.metadata?.name ?? '';
    if (!fits(changedNode)) continue;
    const command = `kubectl taint nodes ${node} ${taint.key}:${taint.effect}-`;
    return { node, changedNode, command };
  }
  return undefined;
}
