import type { Fabric } from '../path/Fabric.ts';
import type { Flight, RoutingFailure } from '../path/Flight.ts';
import type { IcmpError, NetTask } from './NetTask.ts';
import { sourceAddress } from '../path/ownAddresses.ts';

/** Time for three unanswered ARP requests, after which the host is unreachable. */
const ARP_US = 3_060_000;

const EXPIRED: RoutingFailure = 'TTL exceeded';

/** Returns the error that the sender of an undelivered packet gets, within the kernel's rate limit. The connect hook's error reads the same. */
export function icmpErrorFor(
  fabric: Fabric,
  { source, ip }: NetTask,
  flight: Flight,
): IcmpError | undefined {
  const { end, packet } = flight;
  if (end.end === 'noBackend') return { reason: 'host', us: flight.us, from: source.ip };
  const hasExpired = end.end === 'dropped' && flight.hops.at(-1)?.what === EXPIRED;
  if (end.end !== 'rejected' && end.end !== 'unreachable' && !hasExpired) return undefined;
  const m = fabric.byName(end.machine);
  const isNear = end.machine === source.machine;
  const isOwn = isNear && source.from === 'host';
  if (!m || (!isOwn && !m.kernel.mayTell(source.ip))) return undefined;
  const router = sourceAddress(fabric, m, isOwn ? packet.dst : packet.src);
  const us = 2 * flight.us;
  if (hasExpired) return { reason: 'ttl', us, from: router };
  if (end.end === 'rejected')
    return { reason: 'port', us, from: flight.hops.at(-1)?.place === 'INPUT' ? ip : router };
  // A Pod looks for a neighbour on its own bridge itself.
  const isNeighbour = isNear && !isOwn && packet.dst === ip;
  return { reason: 'host', us: us + ARP_US, from: isNeighbour ? source.ip : router };
}
