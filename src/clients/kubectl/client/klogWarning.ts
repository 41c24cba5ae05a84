import type { SimTime } from '../../../engine/sim/time.ts';
import { rfc3339Micro } from '../../../engine/sim/rfc3339.ts';

/** Formats a warning as klog does: `W0102 03:04:05.678901       1 a.go:1] …`. */
export function klogWarning(now: SimTime, place: string, text: string): string {
  const [date = '', time = ''] = rfc3339Micro(now).replace('Z', '').split('T');
  return `W${date.slice(5).replace('-', '')} ${time}       1 ${place}] ${text}\n`;
}
