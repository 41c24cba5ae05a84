import type { ViewFields } from './ViewProps.ts';
import type { TimeSettings } from '../../../protocol/timeSettings.ts';

/** Returns what a step has chosen in Over time. */
export function timeSettingsOf(step: ViewFields): TimeSettings {
  const { row = '', lane = '', closeup = '', since = 0, table = false } = step;
  return { row, lane, closeup, since, table };
}
