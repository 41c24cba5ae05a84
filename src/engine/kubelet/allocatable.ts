import { addQuantities, canonicalQuantity, quantityValue } from '../api/quantity.ts';
import type { MachineFacts } from './MachineFacts.ts';
import { MEMORY_THRESHOLD } from '../runtime/usage/Cgroups.ts';

type Size = Pick<MachineFacts, 'cpu' | 'memory' | 'evictionHard'>;
type Resources = Readonly<Record<string, string>>;

/** Disk size of every machine. */
export const DISK = '100Gi';

/** Part of the disk below which Pods are evicted: `nodefs.available<10%`, a float32 upstream. */
const DISK_PART = Math.fround(0.1);

/** Returns a machine's capacity. */
export function capacityOf({ cpu, memory }: Size): Resources {
  return { cpu, 'ephemeral-storage': DISK, memory, pods: '110' };
}

/**
 * Returns the allocatable resources: capacity minus the eviction thresholds.
 * Models: pkg/kubelet/cm GetNodeAllocatableReservation, eviction/api GetThresholdQuantity
 */
export function allocatableOf(m: Size): Resources {
  const capacity = capacityOf(m);
  if (m.evictionHard === false) return capacity;
  const memory = addQuantities(m.memory, `-${MEMORY_THRESHOLD}`);
  const disk = Math.trunc(quantityValue(DISK) * DISK_PART);
  return {
    ...capacity,
    // Canonical as in the API server; otherwise every check would find a difference.
    'ephemeral-storage': canonicalQuantity(addQuantities(DISK, `-${disk}`))!,
    memory: memory.startsWith('-') ? '0' : memory,
  };
}
