import type { SimTime } from '../../sim/time.ts';
import { reversed } from '../kernel/Conntrack.ts';
import type { Tracked } from '../kernel/ConntrackTable.ts';
import type { Fabric, NetMachine } from '../path/Fabric.ts';
import type { NetTask } from './NetTask.ts';
import { packetOf } from './taskPackets.ts';

/** The node that has translated a connection's destination, with its entry if it still has one. */
interface ServiceEntry {
  readonly machine: NetMachine;
  readonly tracked: Tracked | undefined;
}

/** Finds the entry of a client's TCP connection. Returns undefined if it has not gone through a Service. */
export function serviceEntry(fabric: Fabric, t: NetTask, now: SimTime): ServiceEntry | undefined {
  const { request, source, endpoint } = t;
  if (!endpoint || (request.kind !== 'http' && request.kind !== 'dial')) return undefined;
  const sent = packetOf(t, request.port);
  if (sent.dst === endpoint) return undefined;
  const addressed = fabric.byNodeIP(sent.dst);
  const first =
    source.from === 'outside' ? (addressed ?? fabric.gateway(sent)) : fabric.byName(source.machine);
  if (!first) return undefined;
  const tracked = first.kernel.conntrack.find(sent, now);
  if (!tracked || !addressed || addressed === first) return { machine: first, tracked };
  // The client's own node only masquerades a connection to another node's port.
  const passed = reversed(tracked.row.tuple(true));
  if (passed.dst !== sent.dst) return { machine: first, tracked };
  return { machine: addressed, tracked: addressed.kernel.conntrack.find(passed, now) };
}
