import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { MachineConfig } from '../api/ClusterConfig.ts';
import { workerMachine } from '../api/machines.ts';
import { describedMachine } from '../api/nodes/NodeDescription.ts';
import { NodeError, orNodeError } from '../api/nodes/NodeError.ts';
import { RESERVED_NAMES } from '../api/nodes/nodeRules.ts';
import { readNode } from '../api/nodes/readNodes.ts';

type Addition = Omit<Extract<ClusterCommand, { do: 'addWorker' }>, 'do'>;

interface Machines {
  /** Includes removed machines, whose names and addresses are not used again. */
  readonly machines: readonly MachineConfig[];
  present(): readonly MachineConfig[];
}

/** Returns the next position whose default name and address no machine has. */
function freeIndex({ machines }: Machines): number {
  const used = new Set(machines.flatMap(({ name, ip }) => [name, ip]));
  for (let i = machines.filter((m) => m.name.startsWith('worker-')).length; ; i++) {
    const { name, ip } = workerMachine(i);
    if (!used.has(name) && !used.has(ip)) return i;
  }
}

/** Returns the machine that an `addWorker` command adds. Throws a `NodeError`. */
export function newWorker(cluster: Machines, { machine, node }: Addition): MachineConfig {
  if (machine) return machine;
  if (node) return describedMachine(readNode(node), freeIndex(cluster));
  const last = cluster.present().at(-1);
  const fresh = workerMachine(freeIndex(cluster));
  if (!last || last.taints.length > 0) return fresh;
  return { ...fresh, cpu: last.cpu, memory: last.memory, images: last.images };
}

/** Returns the names that a new worker cannot have. */
export function takenNames({ machines }: Machines): readonly string[] {
  return [...RESERVED_NAMES, ...machines.map((m) => m.name)];
}

/** Returns why a worker cannot be added, or undefined. */
export function newWorkerError(cluster: Machines, addition: Addition): string | undefined {
  const worker = orNodeError(() => newWorker(cluster, addition));
  if (worker instanceof NodeError) return worker.message;
  return takenNames(cluster).includes(worker.name) ? `machine ${worker.name} exists` : undefined;
}
