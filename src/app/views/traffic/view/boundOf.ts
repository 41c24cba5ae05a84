import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { MEASURED } from '../../../../engine/network/latency/measured.ts';
import { basisOf, isLowerBound } from '../../../../engine/network/latency/responseTime.ts';

/** Returns the key of the label for a time that is only a lower bound. */
export function boundOf(mode: Dataplane): 'time.assumed' | 'time.bound' | undefined {
  if (!isLowerBound(mode)) return undefined;
  return basisOf(MEASURED, mode) === 'assumed' ? 'time.assumed' : 'time.bound';
}
