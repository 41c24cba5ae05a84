import { equalJson } from '../go/json/jsonValue.ts';
import { addQuantities, canonicalQuantity, quantityValue } from '../api/quantity.ts';
import { isExtendedResource, isHugePages } from '../api/core/resourceNames.ts';
import type { KubeletSettings } from './start/KubeletSettings.ts';

interface Size {
  readonly cpu: string;
  readonly memory: string;
  readonly settings: Pick<KubeletSettings, 'maxPods' | 'evictionHard' | 'reserved'>;
}

type Resources = Readonly<Record<string, string>>;

/** Disk size of every machine. */
export const DISK = '100Gi';

/** Returns a machine's capacity. */
export function capacityOf({ cpu, memory, settings }: Size): Resources {
  return { cpu, 'ephemeral-storage': DISK, memory, pods: String(settings.maxPods) };
}

/** Returns an eviction threshold as a quantity. A percentage is a float32 upstream. Models: GetThresholdQuantity */
export function thresholdOf(value: string | undefined, capacity: string): string {
  if (!value?.endsWith('%')) return value ?? '0';
  return String(Math.trunc(quantityValue(capacity) * Math.fround(parseFloat(value) / 100)));
}

/** Returns what Pods cannot have: the eviction thresholds and the reserved resources. Models: GetNodeAllocatableReservation */
export function reservationOf({ memory, settings: { evictionHard, reserved } }: Size): Resources {
  const sum = (name: string, threshold: string): string =>
    name in reserved ? addQuantities(reserved[name]!, threshold) : threshold;
  return {
    cpu: sum('cpu', '0'),
    'ephemeral-storage': sum(
      'ephemeral-storage',
      thresholdOf(evictionHard['nodefs.available'], DISK),
    ),
    memory: sum('memory', thresholdOf(evictionHard['memory.available'], memory)),
  };
}

const computed = new WeakMap<Size, { settings: Size['settings']; allocatable: Resources }>();

/** Returns the allocatable resources: the capacity minus the reservation. */
export function allocatableOf(m: Size): Resources {
  const { settings } = m;
  const known = computed.get(m);
  if (known?.settings === settings) return known.allocatable;
  const allocatable = { ...capacityOf(m) };
  for (const [name, amount] of Object.entries(reservationOf(m))) {
    if (amount === '0') continue;
    const rest = addQuantities(allocatable[name]!, `-${amount}`);
    // Canonical as in the API server; otherwise every check would find a difference.
    allocatable[name] = rest.startsWith('-') ? '0' : canonicalQuantity(rest)!;
  }
  computed.set(m, { settings, allocatable });
  return allocatable;
}

/**
 * Returns a Node's capacity and allocatable resources. What others have added to the capacity
 * stays and is allocatable; a machine has no huge pages. Models: nodestatus MachineInfo
 */
export function nodeResources(m: Size, old: { capacity?: Resources; allocatable?: Resources }) {
  const own = { capacity: capacityOf(m), allocatable: allocatableOf(m) };
  if (equalJson(old.capacity, own.capacity) && equalJson(old.allocatable, own.allocatable))
    return own;
  const added = Object.entries(old.capacity ?? {}).map(([name, amount]) => [
    name,
    isHugePages(name) ? '0' : amount,
  ]);
  const kept = Object.entries(old.allocatable ?? {}).filter(([name]) => !isExtendedResource(name));
  return {
    capacity: { ...Object.fromEntries(added), ...own.capacity } as Resources,
    allocatable: { ...Object.fromEntries([...kept, ...added]), ...own.allocatable } as Resources,
  };
}
