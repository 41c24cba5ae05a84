import type { IpvsData } from '../rules/ipvs/IpvsKernel.ts';
import { realServerKey } from '../rules/ipvs/IpvsKernel.ts';

/** Returns the `realServerKey` of each real server that a change deletes. */
export function removedServers(before: IpvsData, after: IpvsData): ReadonlySet<string> {
  const removed = new Set<string>();
  for (const [key, old] of Object.entries(before.servers)) {
    const server = after.servers[key];
    if (server === old) continue;
    for (const real of old.realServers) removed.add(realServerKey(key, real));
    for (const real of server?.realServers ?? []) removed.delete(realServerKey(key, real));
  }
  return removed;
}
