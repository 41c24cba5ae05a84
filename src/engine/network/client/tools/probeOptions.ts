import type { ToolContext } from '../../../shell/Tool.ts';
import { ToolError } from '../../../shell/ToolError.ts';
import type { Options } from '../../../shell/tools/options.ts';
import { MS } from '../../../sim/time.ts';
import { resolveHost } from './lookupTools.ts';
import type { NetAccess } from './NetAccess.ts';

/** Formats a time as ping and traceroute do. */
export const milliseconds = (us: number): string => (us / MS).toFixed(3);

/** Returns an option that must be an integer in a range. */
export function integerOption(
  o: Options,
  name: string,
  fallback: number,
  [min, max]: readonly [number, number],
): number {
  const value = o.number(name, fallback);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new ToolError(`invalid argument: '${value}': out of range: ${min} <= value <= ${max}`);
}

/** Returns the address of the destination; undefined while its name is being resolved. */
export function destinationIP(c: ToolContext, net: NetAccess, host: string): string | undefined {
  if (host === '') throw new ToolError('usage error: Destination address required');
  const found = resolveHost(c, net, host);
  if (!found || found[0]?.data) return found?.[0]?.data;
  throw c.busybox
    ? new ToolError(`bad address '${host}'`)
    : new ToolError(`${host}: Name or service not known`, 2);
}
