import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import { KUBERNETES_VERSION } from '../../engine/api/release.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { Origin } from '../../worker/run/Run.ts';

/** Bounds the memory, which grows with the machines of all boots. The last boot is kept at any size. */
const MACHINES_MAX = 150;

/** By configuration; the most recently used one is last. */
const boots = new Map<string, { readonly origin: Origin; readonly machines: number }>();

/** Neither the order of a configuration's fields matters, nor whether it states the default version. */
function bootKey({ version = KUBERNETES_VERSION, ...config }: ClusterConfig): string {
  const given = Object.entries({ ...config, version }).filter(([, value]) => value !== undefined);
  return JSON.stringify(given.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns the state after an equal boot. Tests create the same cluster many times, and loading is faster. */
export function earlierBoot(config: ClusterConfig): Origin | undefined {
  const key = bootKey(config);
  const boot = boots.get(key);
  if (!boot) return undefined;
  boots.delete(key);
  boots.set(key, boot);
  return boot.origin;
}

/** Keeps the state of a cluster that has just booted, and returns it. */
export function keepBoot(cluster: Cluster): Origin {
  const origin = { cluster: cluster.save(), commands: [] };
  boots.set(bootKey(cluster.config), { origin, machines: cluster.machines.length });
  let total = [...boots.values()].reduce((sum, { machines }) => sum + machines, 0);
  for (const [key, { machines }] of boots) {
    if (total <= MACHINES_MAX || boots.size === 1) break;
    boots.delete(key);
    total -= machines;
  }
  return origin;
}
