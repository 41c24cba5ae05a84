import type { PacketFault } from '../../../../protocol/wholeRequest.ts';
import type { KeyAfter } from '../../../base/kit/translate.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { BEAT_MS } from '../path/steps.ts';

/** Returns a beat by the keys of its texts in `legs.json`. */
export function legBeat(
  name: KeyAfter<'legs:step.'>,
  caption: KeyAfter<'legs:say.'>,
  params: Beat['params'],
  result?: Beat['result'],
): Beat {
  return {
    name: `legs:step.${name}`,
    caption: `legs:say.${caption}`,
    params,
    ms: BEAT_MS,
    ...(result && { result }),
  };
}

/** Returns the parameters of the texts about a fault. `why` is the key of its explanation. */
export function faultParams({ cause, node, policies }: PacketFault) {
  return { why: cause, node, policy: policies.join(', ') };
}
