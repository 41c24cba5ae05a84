import type { MachineConfig } from './ClusterConfig.ts';

/** The label with a machine's zone. */
export const ZONE_LABEL = 'topology.kubernetes.io/zone';

/** The target of a fault that stops or starts every machine. */
export const ALL_MACHINES = '*';

/** The target of a fault that stops or starts the control plane's programs, but not their machines. */
export const CONTROL_PLANE_TARGET = 'control-plane';

/** Returns the zone that the target of a fault names: `zone-a` for `zone=zone-a`. */
export function zoneOfTarget(target: string): string | undefined {
  return /^zone=(.*)/.exec(target)?.[1];
}

/** The names that the machine on which `kubeadm init` ran can have. The second is that of the scenario `playground`. */
export const FIRST_MACHINE_NAMES = ['cp-1', 'controlplane'] as const;

/** Returns the name of the first machine, for a test whether a machine exists. */
export function firstMachineName(exists: (name: string) => boolean): string {
  return FIRST_MACHINE_NAMES.find(exists) ?? FIRST_MACHINE_NAMES[0];
}

/** The zones that workers get in turn. */
export const USUAL_ZONES: readonly string[] = ['zone-a', 'zone-b', 'zone-c'];

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** The i-th control-plane machine, counted from 0, as kubeadm would set it up. */
export function controlPlaneMachine(i: number): MachineConfig {
  return {
    name: `cp-${i + 1}`,
    ip: `10.0.0.${11 + i}`,
    cpu: '4',
    memory: '8Gi',
    labels: { [CONTROL_PLANE]: '' },
    taints: [{ key: CONTROL_PLANE, effect: 'NoSchedule' }],
    images: [],
  };
}

/** Returns the i-th worker, counted from 0; three zones in turn, and 2Gi for each CPU. */
export function workerMachine(i: number, cpu = 4): MachineConfig {
  const n = i + 1;
  const host = n + 20;
  return {
    name: `worker-${i + 1}`,
    ip: `10.0.${Math.floor(host / 250)}.${host % 250}`,
    cpu: String(cpu),
    memory: `${cpu * 2}Gi`,
    labels: { [ZONE_LABEL]: USUAL_ZONES[i % 3]! },
    taints: [],
    images: [],
  };
}

/** Returns a machine on which kubeadm has not run yet. */
export function preparedMachine(name: string, ip: string): MachineConfig {
  return { name, ip, cpu: '4', memory: '8Gi', labels: {}, taints: [], images: [] };
}

/** Returns the given machines, or this many default ones. */
export function machinesOrDefaults(
  machines: number | readonly MachineConfig[],
  machine: (i: number) => MachineConfig,
): readonly MachineConfig[] {
  if (typeof machines !== 'number') return machines;
  return Array.from({ length: machines }, (_, i) => machine(i));
}
