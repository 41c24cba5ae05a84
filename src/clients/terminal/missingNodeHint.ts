import { isWorkerName } from '../../engine/api/nodes/nodeRules.ts';
import { kindMachine } from './kindNodes.ts';
import type { Workstation } from './Workstation.ts';

/** A new worker cannot replace the node that a course means by such a name. */
const CONTROL_PLANE_NAME = /master|control/;

/** Returns the advice for a node that does not exist. Courses have their own node names. */
export function missingNodeHint(w: Workstation, name: string): string {
  const { clusters } = w;
  const machine = kindMachine(w, name);
  if (machine) return `hint: in this cluster, the node ${name} is called ${machine}\n`;
  return clusters &&
    isWorkerName(name) &&
    !CONTROL_PLANE_NAME.test(name) &&
    !clusters.hasMachine(name)
    ? `hint: add this node with "minikube node add ${name}", or use a name from "kubectl get nodes"\n`
    : 'hint: to see the node names in this cluster, run "kubectl get nodes"\n';
}
