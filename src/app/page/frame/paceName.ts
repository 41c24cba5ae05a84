import type { Pace } from '../../../protocol/Pace.ts';

/** Returns `Story`, `×10` or `max`; `t` has the frame's texts. */
export function paceName(pace: Pace, t: (key: string) => string): string {
  return typeof pace === 'number' ? `×${pace}` : t(pace);
}
