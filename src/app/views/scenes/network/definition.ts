import { networkSteps } from '../../traffic/legs/network/networkSteps.ts';
import { defineLeg } from '../request/defineLeg.ts';

/** The interfaces that the action's last request passes. */
export const entry = defineLeg('network', (request) =>
  networkSteps(request).map(({ beat }) => beat),
);
