import type { SendOrder } from '../../../../protocol/orders.ts';
import { isStuck } from '../../application/rollout/isStuck.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';

/** A rollout, and in a run the seconds that it has taken. */
export interface RolloutFacts {
  readonly rollout: Rollout;
  readonly stuck: boolean;
  readonly seconds?: number;
}

/** Reads a workload's rollout at this moment. Without a key, it is the newest rollout. */
export async function readRollout(order: SendOrder, key: string | undefined) {
  const rollout = await order({ ask: 'rollout', key });
  if (!rollout) return undefined;
  const stuck = rollout.endedAt === 0 && isStuck(await order({ ask: 'problems' }), rollout);
  return { rollout, stuck };
}
