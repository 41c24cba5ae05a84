import { taintSpec } from '../../engine/api/helpers/taintSpec.ts';
import { milliValue, quantityValue } from '../../engine/api/quantity.ts';
import type { MachineConfig } from '../../engine/api/ClusterConfig.ts';
import type { Node } from '../../engine/api/core/node/fields.ts';
import type { KubeadmRuns } from '../../engine/machine/KubeadmRuns.ts';
import type { NodeRow } from '../../protocol/rows.ts';

/** The label of a node's zone. */
export const ZONE = 'topology.kubernetes.io/zone';

/** Matches the keys of the labels that Kubernetes, its installers and cloud providers put on nodes. */
const BUILT_IN =
  /(?:^|\.)(?:(?:kubernetes|k8s|k3s|gke)\.io|k8s\.aws|(?:amazonaws|aws|azure|google)\.com)\//;
/** Matches the keys under `kubernetes.io` that administrators set. */
const SET_BY_HAND = /^node-(?:restriction|role)\.kubernetes\.io\/(?!control-plane$|master$)/;

function userLabels(node: Node | undefined): string[] {
  return Object.entries(node?.metadata?.labels ?? {})
    .filter(([key]) => !BUILT_IN.test(key) || SET_BY_HAND.test(key))
    .map(([key, value]) => `${key}=${value}`)
    .sort();
}

/** Returns the state of a Node's Ready condition. */
export function statusOf(node: Node | undefined): NodeRow['status'] {
  if (!node) return 'Absent';
  const ready = node.status?.conditions?.find((c) => c.type === 'Ready')?.status;
  if (ready === 'True') return 'Ready';
  return ready === 'False' ? 'NotReady' : 'Unknown';
}

function runOf(kubeadm: KubeadmRuns, machine: string): NodeRow['kubeadm'] {
  const actor = kubeadm.on(machine);
  if (!actor || actor.state.action === 'token') return undefined;
  const { action, phases, failed } = actor.state;
  const ended = failed || actor.up ? 'failed' : 'done';
  return { action, phases, state: actor.running ? 'running' : ended };
}

/** Returns the conditions of pressure that a node has: `MemoryPressure`. */
export function pressuresOf(node: Node | undefined): string[] {
  return (node?.status?.conditions ?? [])
    .filter((c) => c.status === 'True' && c.type?.endsWith('Pressure'))
    .map((c) => c.type!);
}

/** Returns the part of a row that a Node's object gives. */
export function nodeFields(node: Node | undefined) {
  const taints = node?.spec?.taints ?? [];
  const { cpu, memory } = node?.status?.allocatable ?? {};
  return {
    version: node?.status?.nodeInfo?.kubeletVersion ?? '',
    ip: node?.status?.addresses?.[0]?.address ?? '',
    podCIDR: node?.spec?.podCIDR ?? '',
    status: statusOf(node),
    schedulable: node?.spec?.unschedulable !== true,
    zone: node?.metadata?.labels?.[ZONE] ?? '',
    labels: userLabels(node),
    taints: taints.map(taintSpec),
    milliCPU: milliValue(cpu),
    memory: quantityValue(memory),
    pressure: pressuresOf(node),
  };
}

/** Returns the row for a machine and its Node object. */
export function nodeRow(
  machine: MachineConfig,
  node: Node | undefined,
  kubeadm: KubeadmRuns,
  powered: boolean,
): NodeRow {
  const role = kubeadm.roleOf(machine.name);
  const fields = nodeFields(node);
  return {
    ...fields,
    name: machine.name,
    controlPlane: role === 'control-plane',
    joined: role !== 'prepared' && node !== undefined,
    prepared: role === 'prepared',
    kubeadm: runOf(kubeadm, machine.name),
    ip: fields.ip || machine.ip,
    powered,
    zone: node ? fields.zone : (machine.labels[ZONE] ?? ''),
  };
}
