import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import { ZONE_LABEL } from '../../../engine/api/machines.ts';
import type { NodeEdit } from '../../../engine/api/nodes/NodeEdit.ts';
import { splitPair } from '../../../engine/api/nodes/nodeRules.ts';

/**
 * Returns the line that makes an edit, or a command for what kubectl cannot do. Valid names, labels
 * and taints need no quotes in a shell.
 */
export function commandFor(name: string, { what, value }: NodeEdit): string | ClusterCommand {
  switch (what) {
    case 'cpu':
      return { do: 'resizeMachine', machine: name, cpu: Number(value) };
    case 'memory':
      return { do: 'resizeMachine', machine: name, memory: value };
    case 'remove':
      return { do: 'removeWorker', machine: name };
    case 'zone':
      return `kubectl label node ${name} ${ZONE_LABEL}=${value} --overwrite`;
    case 'label':
    case 'taint':
      return `kubectl ${what} node ${name} ${value} --overwrite`;
    case 'unlabel':
      return `kubectl label node ${name} ${splitPair(value)[0]}-`;
    case 'untaint':
      return `kubectl taint node ${name} ${value}-`;
    case 'cordon':
    case 'uncordon':
      return `kubectl ${what} ${name}`;
    case 'drain':
      return `kubectl drain ${name} --ignore-daemonsets --delete-emptydir-data --force`;
  }
}
