import type { MachineConfig } from '../ClusterConfig.ts';
import { parseTaint, taintSpec } from '../helpers/taintSpec.ts';
import { workerMachine, ZONE_LABEL } from '../machines.ts';

/** A worker node as users describe it, in links, lessons, lectures, the library and the editor. */
export interface NodeDescription {
  /** Default: `worker-N`, by its position. */
  readonly name?: string;
  /** Whole CPUs. Default: 4. */
  readonly cpu?: number;
  /** A quantity. Default: 2Gi for each CPU. */
  readonly memory?: string;
  /** Default: `zone-a`, `zone-b` and `zone-c` in turn. */
  readonly zone?: string;
  readonly labels?: Readonly<Record<string, string>>;
  /** As for `kubectl taint`: `gpu=true:NoSchedule`. */
  readonly taints?: readonly string[];
}

/** Returns the machine for a valid description of the worker at `index`, counted from 0. */
export function describedMachine(node: NodeDescription, index: number): MachineConfig {
  const usual = workerMachine(index, node.cpu);
  return {
    ...usual,
    name: node.name ?? usual.name,
    memory: node.memory ?? usual.memory,
    labels: { ...usual.labels, ...(node.zone && { [ZONE_LABEL]: node.zone }), ...node.labels },
    taints: (node.taints ?? []).map(parseTaint).filter((taint) => typeof taint !== 'string'),
  };
}

/** The inverse of `describedMachine`. */
export function descriptionOf(machine: MachineConfig): NodeDescription {
  const { name, cpu, memory, taints } = machine;
  const { [ZONE_LABEL]: zone, ...labels } = machine.labels;
  return { name, cpu: Number(cpu), memory, zone, labels, taints: taints.map(taintSpec) };
}
