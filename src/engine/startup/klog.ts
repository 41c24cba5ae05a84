import { rfc3339Micro } from '../sim/rfc3339.ts';

/** Formats a line as klog does, without a line feed. `level` is I, W, E or F. */
export function klog(level: string, now: number, source: string, message: string): string {
  const t = rfc3339Micro(now);
  return `${level}${t.slice(5, 7)}${t.slice(8, 10)} ${t.slice(11, -1)}       1 ${source}] ${message}`;
}
