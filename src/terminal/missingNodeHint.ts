import { isWorkerName } from '../engine/api/nodes/nodeRules.ts';
import type { Workstation } from './Workstation.ts';

/** Returns the advice for a node that does not exist. Courses have their own node names. */
export function missingNodeHint({ clusters }: Workstation, name: string): string {
  return clusters && isWorkerName(name) && !clusters.hasMachine(name)
    ? `hint: add this node with "minikube node add ${name}", or use a name from "kubectl get nodes"\n`
    : 'hint: "kubectl get nodes" lists the names used here\n';
}
