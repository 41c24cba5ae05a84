import type { Workstation } from './Workstation.ts';

/** A cluster of kind is the profile with this prefix, which is also kind's name for its context. */
export const KIND_PREFIX = 'kind-';

/** A node with the name of its container in kind, and its name in the cluster. */
export interface KindNode {
  readonly container: string;
  readonly machine: string;
}

/** Returns the nodes of a cluster of a size, the control plane first. */
export function nodesOfKind(
  cluster: string,
  { controlPlanes, workers }: { readonly controlPlanes: number; readonly workers: number },
): readonly KindNode[] {
  const named = (length: number, role: string, prefix: string) =>
    Array.from({ length }, (_, i) => ({
      container: `${cluster}-${role}${i === 0 ? '' : i + 1}`,
      machine: `${prefix}-${i + 1}`,
    }));
  return [...named(controlPlanes, 'control-plane', 'cp'), ...named(workers, 'worker', 'worker')];
}

/** Splits kind's name for a node into its profile and its machine. */
export function readKindName(name: string) {
  const [, cluster, role, number] = /^(.+)-(control-plane|worker)([2-9]|\d\d+)?$/.exec(name) ?? [];
  if (cluster === undefined) return undefined;
  const machine = `${role === 'worker' ? role : 'cp'}-${number ?? 1}`;
  return { profile: KIND_PREFIX + cluster, machine };
}

/** Returns the machine of the open profile that kind would give a name. */
export function kindMachine({ config, clusters }: Workstation, name: string): string | undefined {
  const { profile, machine = '' } = readKindName(name) ?? {};
  return profile === config.context && clusters?.hasMachine(machine) ? machine : undefined;
}
