import { parseKey } from '../../../protocol/keys.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { podNamed } from './followShown.ts';

/** Reads the application around an object, and completes the object's key if it is a Pod with a generated name. */
export async function readApplication(order: SendOrder, key: string) {
  const { facts } = await order({ ask: 'application', open: [parseKey(key).namespace], known: 0 });
  return { application: facts, key: podNamed(facts, key) ?? key };
}
