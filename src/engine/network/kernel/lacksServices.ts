import type { Actor } from '../../sim/Actor.ts';
import type { KernelActor } from './KernelActor.ts';
import { kernelName } from './kernelName.ts';

/** Go's error for a connection to the Service `kubernetes` that leaves its node untranslated. */
export const API_SERVICE_TIMEOUT = 'dial tcp 10.96.0.1:443: i/o timeout';

/** Returns whether the kernel of a process's machine has neither rules nor maps for Services. */
export function lacksServices({ sim, machine }: Actor): boolean {
  const node = sim.find(kernelName(machine)) as KernelActor | undefined;
  return node?.needsProxy === true && node.kernel.dataplane === undefined;
}
