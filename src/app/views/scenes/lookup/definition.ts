import { nameSteps } from '../../traffic/legs/name/nameSteps.ts';
import { defineLeg } from '../request/defineLeg.ts';

/** The DNS lookup of the action's last request. */
export const entry = defineLeg('name', ({ lookup }) => nameSteps(lookup!).map(({ beat }) => beat));
