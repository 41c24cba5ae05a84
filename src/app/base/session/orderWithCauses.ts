import type { SendOrder } from '../../../protocol/orders.ts';
import { session } from './session.ts';

/** Gets whole answers even while causes are hidden, as commands, a lesson's checks and slides must. */
export const orderWithCauses: SendOrder = (order) =>
  session.order({ ...order, hidesCauses: false } as typeof order);
