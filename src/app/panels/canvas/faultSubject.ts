import type { Playback } from '../../base/stores/playback.ts';
import { machineOf } from '../../base/story/actors.ts';
import type { Hop } from '../../base/story/Hop.ts';

/** Returns the fault with which the current story begins, if it does. */
export function faultOf({ story }: Playback): Hop | undefined {
  const first = story?.hops[0];
  return first?.kind === 'work' ? first : undefined;
}

/** Returns whether a fault is on a machine. */
export function isFaultOn(fault: Hop | undefined, machine: string): boolean {
  return fault !== undefined && (fault.code.endsWith('.all') || machineOf(fault.from) === machine);
}
