import { TAKEOVER_SPAN_US } from '../../../../protocol/failover.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { codeOf, sceneSource, spanEntry } from '../SceneEntry.ts';

/** Returns the takeover at a time. If the other Lease moves too, it is the scheduler's. */
export function takeoverAt(at: number) {
  const read = async (order: SendOrder) => {
    const takeovers = await order({ ask: 'takeovers', at });
    return takeovers.length > 0 ? takeovers : undefined;
  };
  return sceneSource(codeOf('lease'), read, { at });
}

/** A second takeover soon after the first has no scene of its own. */
export const entry = {
  ...spanEntry(({ code }) => code === 'work.BecameLeader', TAKEOVER_SPAN_US, takeoverAt),
  offer: 'offer.lease',
} as const;
