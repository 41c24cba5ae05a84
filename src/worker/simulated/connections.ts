import type { Tuple } from '../../engine/network/kernel/Conntrack.ts';
import { reversed, tupleKey, withDestination } from '../../engine/network/kernel/Conntrack.ts';
import type { RecordedFlight } from '../../engine/network/path/Flight.ts';
import type { HttpArrived } from '../../engine/network/sockets/messages.ts';
import { isClientHello } from '../../engine/network/tls/handshake.ts';
import type { Simulation } from '../../engine/sim/Simulation.ts';
import type { TraceRow } from '../../engine/sim/Trace.ts';

/** A recorded packet. */
export interface Packet {
  readonly at: number;
  readonly verb: string;
  readonly flight: RecordedFlight;
}

/** The recorded packets of one TCP connection. */
export interface Connection {
  readonly root: number;
  /** The client's machine, and the addresses of its socket as its program sees them. */
  readonly machine: string;
  readonly sent: Tuple;
  readonly syns: Packet[];
  /** The client's later packets, and the server's packets. */
  readonly data: Packet[];
  readonly replies: Packet[];
}

const TUPLE = /^(\w+) (.+):(\d+) > (.+):(\d+)$/;

/** Returns the addresses with which a row's packet was sent, if it has the protocol. */
export function sentAs({ object }: TraceRow, protocol: 'tcp' | 'udp' = 'tcp'): Tuple | undefined {
  const [, own, src, sport, dst, dport] = TUPLE.exec(object) ?? [];
  if (own !== protocol || src === undefined || dst === undefined) return undefined;
  return { protocol, src, sport: Number(sport), dst, dport: Number(dport) };
}

/** Returns a first packet's addresses with the Service's, if the connect hook has replaced that. */
export function asAsked(sent: Tuple, { hops }: RecordedFlight): Tuple {
  const asked = hops[0]?.asked;
  return asked ? withDestination(sent, asked) : sent;
}

/** Groups trace rows into connections, in the order of their first packets. */
export function connectionsIn(sim: Simulation, rows: readonly TraceRow[]): readonly Connection[] {
  const bySent = new Map<string, Connection>();
  const byReply = new Map<string, Connection>();
  for (const row of rows) {
    const sent = row.body ? sentAs(row) : undefined;
    if (!sent) continue;
    const key = tupleKey(sent);
    const packet = { at: row.at, verb: row.verb, flight: row.body as RecordedFlight };
    if (row.verb !== 'SYN') {
      (bySent.get(key)?.data ?? byReply.get(key)?.replies)?.push(packet);
      continue;
    }
    const { machine } = sim.actor(row.from);
    const c = bySent.get(key) ?? {
      root: row.root,
      machine,
      sent: asAsked(sent, packet.flight),
      syns: [],
      data: [],
      replies: [],
    };
    c.syns.push(packet);
    bySent.set(key, c);
    byReply.set(tupleKey(reversed(packet.flight.packet)), c);
  }
  return [...bySent.values()];
}

/** Returns whether the server accepted a connection. */
export function isAccepted(c: Connection): boolean {
  return c.replies[0]?.verb === 'SYN-ACK';
}

/** Returns the packet with which the server answered or ended a connection. */
export function lastWord(c: Connection): Packet | undefined {
  return c.replies.find((r) => r.verb !== 'SYN-ACK' && r.verb !== 'ServerHello');
}

function arrivalOf({ syns }: Connection): number {
  const { at, flight } = syns.at(-1)!;
  return at + flight.us;
}

/** Returns whether a process of a node opened the connection, and no rule redirected it. */
function isPlainFromHost({ syns }: Connection): boolean {
  const { hops } = syns[0]!.flight;
  return hops[0]?.what !== 'out' && hops.every((h) => h.what !== 'DNAT');
}

/**
 * Returns the connections that a userspace kube-proxy opened for a client's connection. A port
 * serves its clients in order, so a dial may carry the root of the client before.
 */
export function dialsFor(
  client: Connection,
  all: readonly Connection[],
  isEndpoint: (c: Connection) => boolean,
): readonly Connection[] {
  const portOf = ({ syns }: Connection): string => {
    const { end, packet } = syns.at(-1)!.flight;
    return end.end === 'host' ? `${end.machine} ${packet.dport}` : '';
  };
  const port = portOf(client);
  let dials = all.filter(
    (c) => port.startsWith(`${c.machine} `) && isPlainFromHost(c) && isEndpoint(c),
  );
  const backlog = all.filter((c) => portOf(c) === port).sort((a, b) => arrivalOf(a) - arrivalOf(b));
  for (const waiting of backlog) {
    const until = lastWord(waiting)?.at ?? Infinity;
    dials = dials.filter((d) => d.syns[0]!.at >= arrivalOf(waiting));
    const tried = dials.filter((d) => d.syns[0]!.at <= until);
    const own = tried.slice(0, tried.findIndex(isAccepted) + 1 || tried.length);
    if (waiting === client) return own;
    dials = dials.slice(own.length);
  }
  return [];
}

/** Returns the first request that was sent on a connection. */
export function requestOn(c: Connection | undefined): HttpArrived | undefined {
  const payloads = c?.data.map((p) => p.flight.payload as Partial<HttpArrived> | undefined);
  return payloads?.find(
    (p): p is HttpArrived => p?.headers !== undefined && !isClientHello(p as HttpArrived),
  );
}
