import type { Translate } from '../../base/kit/translate.ts';
import type { Pace } from '../../../protocol/Pace.ts';

/** Returns `Story`, `×10` or `max`; `t` has the frame's texts. */
export function paceName(pace: Pace, t: Translate<'frame'>): string {
  return typeof pace === 'number' ? `×${pace}` : t(pace);
}
