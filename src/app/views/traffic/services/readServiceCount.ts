import type { SendOrder } from '../../../../protocol/orders.ts';
import type { ServiceCount } from '../path/assumed.ts';

/** Reads a cluster's number of Services, which is the least that can be assumed. */
export async function readServiceCount(order: SendOrder, assumed = 1): Promise<ServiceCount> {
  const own = (await order({ ask: 'inventory', kinds: ['Service'] })).objects.length;
  return { services: Math.max(own, assumed), own };
}
