import type { DnsQuestion } from '../dns/Dns.ts';
import { connectHook } from '../ebpf/connectHook.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import type { Flight } from '../path/Flight.ts';
import type { Arrived, ClientRef, DnsArrived, HttpArrived } from '../sockets/messages.ts';
import type { NetTask } from './NetTask.ts';
import type { Fabric } from '../path/Fabric.ts';
import { sourceAddress } from '../path/ownAddresses.ts';
import type { Draft } from '../../sim/Draft.ts';
import type { HttpRequestLine } from '../sockets/PodServers.ts';
import type { Handshake } from '../tls/handshake.ts';

const SYN = { protocol: 'tcp', verb: 'SYN', step: 'sockets.syn' } as const;

/** The packet with which each kind of request begins. */
export const FIRST_PACKETS = {
  http: SYN,
  dial: SYN,
  echo: { protocol: 'icmp', verb: 'echo request', step: 'sockets.syn' },
  datagram: { protocol: 'udp', verb: 'datagram', step: 'sockets.datagram' },
} as const;

/** Returns what the first packet carries. */
export function firstData({ request }: NetTask) {
  if (request.kind === 'datagram') return { body: request.body ?? '' };
  return request.kind === 'echo' ? { echo: request.echo } : undefined;
}

/** Returns the source address that a node's route gives its own client, if it is not the node's address. */
export function routedFrom(fabric: Fabric, { source }: NetTask, to: string): string | undefined {
  const m = source.from === 'host' ? fabric.byName(source.machine) : undefined;
  const address = m && sourceAddress(fabric, m, to);
  return address === m?.ip ? undefined : address;
}

/** Returns a packet of a client's connection. */
export function packetOf(t: NetTask, dport: number, protocol: Tuple['protocol'] = 'tcp'): Tuple {
  const dst = t.peer?.ip ?? t.ip;
  const usual = t.source.from === 'host' && dst.startsWith('127.') ? '127.0.0.1' : t.source.ip;
  const src = ('host' in t.request && t.request.local?.ip) || (t.routedFrom ?? usual);
  return { protocol, src, sport: t.sport, dst, dport: t.peer?.port ?? dport };
}

/** Passes a client's new socket to the connect hook, if its node has one. */
export function hookSocket(
  fabric: Fabric,
  { source, request, sport }: NetTask,
  to: Pick<Tuple, 'protocol' | 'dst' | 'dport'>,
  now: number,
): ReturnType<typeof connectHook> {
  const machine = source.from === 'outside' ? undefined : fabric.byName(source.machine);
  if (!machine?.kernel.ebpf.state.maps) return undefined;
  const pod = source.from === 'pod' ? source.ip : '';
  const asked = { protocol: to.protocol, src: source.ip, sport, dst: to.dst, dport: to.dport };
  return connectHook(
    fabric,
    { machine, pod, asked, staysConnected: 'connectsOnly' in request },
    now,
  );
}

/** Returns a packet as the sockets of its last machine get it. */
export function arrivedAt(f: Flight, client: ClientRef): Arrived {
  const to = f.end.end === 'pod' ? f.end.uid : 'host';
  return { packet: f.packet, to, client };
}

/** Like `arrivedAt`, for a DNS query. */
export function questionArrivedAt(f: Flight, client: ClientRef, question: DnsQuestion): DnsArrived {
  const { packet, to } = arrivedAt(f, client);
  return { packet, to, client, question };
}

/** Returns what the packets after a handshake record of its result. */
export function verdictOf({
  problems,
  failure,
}: Handshake): Pick<ClientRef, 'problems' | 'refuses'> {
  return failure ? { problems, refuses: true } : { problems };
}

/** Like `arrivedAt`, for a packet with a request. `keep` asks to keep the connection open. */
export function httpArrivedAt(
  f: Flight,
  client: ClientRef,
  line: HttpRequestLine,
  keep: boolean | undefined,
): HttpArrived {
  const { packet, to } = arrivedAt(f, client);
  const { path, headers, method, body, tls, serverName } = line;
  const arrived: Draft<HttpArrived> = { packet, to, client, path, headers };
  if (method) arrived.method = method;
  if (body) arrived.body = body;
  if (tls) arrived.tls = tls;
  if (serverName) arrived.serverName = serverName;
  if (keep) arrived.keep = keep;
  return arrived;
}
