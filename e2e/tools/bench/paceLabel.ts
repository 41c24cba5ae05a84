import type { Pace } from '../../../src/protocol/Pace.ts';

/** Returns a pace as the results name it: `×10` or `max`. */
export function paceLabel(pace: Pace): string {
  return typeof pace === 'number' ? `×${pace}` : pace;
}
