import type { TimeRequests } from '../../../../../../protocol/overTime.ts';

/** Returns how many connections the latest requests share, or 0 if most opened their own. */
export function keptConnections({ connection }: TimeRequests): number {
  const latest = connection.slice(-24);
  const { size } = new Set(latest);
  return size < latest.length / 2 ? size : 0;
}
