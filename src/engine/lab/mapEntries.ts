import { mapsOf } from '../network/rules/ebpf/mapsOf.ts';
import { backgroundPorts } from './backgroundPorts.ts';

/** Returns the entries that the eBPF agent writes for `n` Services: their slots and their backends. */
export function mapEntries(n: number): number {
  const { frontends, backendIds } = mapsOf(backgroundPorts(n));
  const slots = Object.values(frontends).reduce((sum, f) => sum + 1 + f.backends.length, 0);
  return slots + Object.keys(backendIds).length;
}
