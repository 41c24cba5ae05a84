import type { PMapRoot } from '../../sim/PMap.ts';
import { PMap } from '../../sim/PMap.ts';
import { sharedResult } from '../../sim/sharedResult.ts';

/** The Services whose rules are due. Nodes that got the same events share one set. */
type Changed = PMapRoot<string, true>;

const scratch = new PMap<string, true>();

/** The empty set. */
export const UNCHANGED: Changed = scratch.snap();

/** Returns a set with more Services. */
export const withChanged = sharedResult((changed: Changed, ...services: string[]): Changed => {
  scratch.load(changed);
  for (const service of services) if (!scratch.has(service)) scratch.set(service, true);
  return scratch.snap();
});

/** Returns the Services of a set, in order. */
export const changedKeys = sharedResult((changed: Changed): readonly string[] => {
  scratch.load(changed);
  return scratch.keys();
});
