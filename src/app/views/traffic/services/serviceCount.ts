import { SERVICES_MAX } from '../../../../protocol/servicesMax.ts';

const KEY_STEP = 1000;
const DRAG_STEP = 500;
const FINE_STEP = 100;

/**
 * Returns the count that the slider moves to from `old`: a round number, or the cluster's `own`.
 * Arrow keys and screen readers change the input by 1, which counts as a step of a thousand.
 */
export function nextCount(old: number, input: number, own: number): number {
  const isKey = Math.abs(input - old) === 1;
  const step = isKey ? KEY_STEP : input < KEY_STEP ? FINE_STEP : DRAG_STEP;
  const round = !isKey ? Math.round : input > old ? Math.ceil : Math.floor;
  const count = !isKey && input <= own ? own : round(input / step) * step;
  return Math.max(own, Math.min(SERVICES_MAX, count));
}
