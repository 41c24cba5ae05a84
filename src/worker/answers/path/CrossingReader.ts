import {
  BRIDGE,
  ETHERNET,
  TUNNEL,
  vethName,
} from '../../../engine/network/interfaces/addresses.ts';
import { wiringOf } from '../../../engine/network/interfaces/namespaceOf.ts';
import type { Route } from '../../../engine/network/interfaces/NetworkNamespace.ts';
import { routeTo } from '../../../engine/network/interfaces/NetworkNamespace.ts';
import { passageOf } from '../../../engine/network/interfaces/passageOf.ts';
import type { Sighting } from '../../../engine/network/interfaces/Sighting.ts';
import { routeLine } from '../../../engine/network/interfaces/tools/ip.ts';
import type { Fabric } from '../../../engine/network/path/Fabric.ts';
import { OUTSIDE } from '../../../engine/network/path/Fabric.ts';
import { DEFAULT_TTL } from '../../../engine/network/path/Flight.ts';
import type {
  Crossing,
  Headers,
  InterfaceKind,
  PacketFault,
  Station,
} from '../../../protocol/wholeRequest.ts';
import type { Connection } from '../../simulated/connections.ts';
import type { Directory } from './Directory.ts';
import { faultAt, packetFault, responseFault } from './packetFault.ts';
import { leavesAs, packetOf, synOf } from './requestPaths.ts';

const KINDS: Readonly<Record<string, InterfaceKind>> = {
  [BRIDGE]: 'bridge',
  [TUNNEL]: 'tunnel',
  [ETHERNET]: 'ethernet',
  lo: 'loopback',
};

const isWire = ({ kind }: Station): boolean => kind === 'wire';

function headersOf({ packet, ttl, inner }: Pick<Sighting, 'packet' | 'ttl' | 'inner'>): Headers {
  const own = { ...packetOf(packet), ttl };
  return inner ? { ...headersOf(inner), outer: own } : own;
}

const sentBy = (c: Connection): Headers => headersOf({ packet: leavesAs(c), ttl: DEFAULT_TTL });

/** The picture has two nodes, so one between them becomes a note on the wire. */
function withOneWire(stations: readonly Station[]): readonly Station[] {
  const [first, last] = [stations.findIndex(isWire), stations.findLastIndex(isWire)];
  if (first === last) return stations;
  const wire = stations[last]!;
  return stations.toSpliced(first, last - first + 1, { ...wire, kind: 'wire', via: wire.node });
}

/** Reads the interfaces and routes that connections passed. The interfaces are those that tcpdump gets. */
export class CrossingReader {
  readonly #fabric: Fabric;
  readonly #directory: Directory;
  readonly #routes = new Map<string, readonly Route[]>();

  constructor(fabric: Fabric, directory: Directory) {
    this.#fabric = fabric;
    this.#directory = directory;
  }

  /** Routes are read now, so they must still be those that a connection took. */
  isCurrent(connection: Connection): boolean {
    const fabric = this.#fabric;
    return synOf(connection).hops.every(({ machine, place, what, packet, outer }) => {
      if (machine === OUTSIDE) return fabric.byName(what) !== undefined;
      if (!fabric.byName(machine)) return false;
      const isTunnelled = fabric.backend === 'vxlan' && fabric.byPodIP(packet.dst) !== undefined;
      return place !== 'wire' || isTunnelled === (outer !== undefined);
    });
  }

  /** `dial` is the connection that a userspace kube-proxy opened for the client's. */
  read(client: Connection, dial: Connection | undefined): Crossing {
    const last = dial ?? client;
    const flight = synOf(last);
    const drop = packetFault(flight);
    const ip = (flight.hops.at(-1) ?? flight).packet.dst;
    const passed = dial ? this.#relayed(client, dial) : this.#passed(client);
    const all = [...passed, ...(drop ? this.#missed(passed, drop, ip) : [])];
    const sent = sentBy(client);
    if (client.machine === OUTSIDE && !all.some(isWire))
      all.unshift({ kind: 'wire', node: '', packet: sent });
    const node = drop?.cause === 'outside' ? '' : (all.at(-1)?.node ?? '');
    const [response] = last.replies;
    const refusal = response?.verb === 'RST' ? faultAt(node, 'closed') : undefined;
    const handshake = last.replies.findLast(({ verb }) => verb === response!.verb);
    const lost = handshake && responseFault(handshake.flight, leavesAs(last).dst);
    const isOwnPod = flight.end.end === 'pod' && ip.startsWith('127.');
    return {
      sent,
      nodes: [this.#directory.node(all[0]?.node ?? ''), this.#directory.node(node)],
      server: this.#directory.partyAt(node, isOwnPod ? client.sent.src : ip),
      stations: withOneWire(all),
      tries: last.syns.length,
      fault: drop ?? (lost ? undefined : refusal),
      responseFault: drop ? undefined : lost,
    };
  }

  #relayed(client: Connection, dial: Connection): readonly Station[] {
    return [
      ...this.#passed(client).filter(({ kind }) => kind !== 'nat'),
      { kind: 'proxy', node: dial.machine, packet: sentBy(dial) },
      ...this.#passed(dial),
    ];
  }

  #passed(connection: Connection): readonly Station[] {
    const flight = synOf(connection);
    const stations: Station[] = [];
    let before = sentBy(connection);
    const translate = (node: string, to: string): void => {
      const { from, ttl } = before;
      if (to !== before.to) stations.push({ kind: 'nat', node, packet: { from, to, ttl } });
    };
    for (const sighting of passageOf(this.#fabric, flight)) {
      const { machine: node, device, pod, direction } = sighting;
      const packet = headersOf(sighting);
      const kind = pod !== '' && device === ETHERNET ? 'pod' : (KINDS[device] ?? 'veth');
      if (kind !== 'loopback') translate(node, packet.to);
      const leavesNode = direction === 'Out' && pod === '';
      if (leavesNode && kind !== 'veth' && !packet.outer) stations.push(this.#route(sighting));
      stations.push({ kind, node, device, packet });
      if (leavesNode && kind === 'ethernet') stations.push({ kind: 'wire', node, packet });
      before = packet;
    }
    const end = flight.hops.at(-1);
    if (end && stations.at(-1)?.kind !== 'loopback') translate(end.machine, headersOf(end).to);
    return stations;
  }

  #route(out: Sighting): Station {
    const { machine: node } = out;
    const routes =
      this.#routes.get(node) ?? wiringOf(this.#fabric, this.#fabric.byName(node)!, '').routes;
    this.#routes.set(node, routes);
    const route = routeTo(routes, out.packet.dst);
    const line = routeLine(route).trim();
    const nextHop =
      route.via && route.device === ETHERNET ? `via ${route.via}` : `dev ${route.device}`;
    const range = line.split(' ')[0]!;
    return { kind: 'route', node, packet: headersOf(out), range, nextHop, line };
  }

  /** Returns a fault, and the interfaces that the packet would have passed after it. */
  #missed(passed: readonly Station[], fault: PacketFault, ip: string): readonly Station[] {
    const fabric = this.#fabric;
    const stations: Station[] = [{ kind: 'fault', node: fault.node, fault }];
    const owner = fabric.byPodIP(ip);
    const target = (owner ?? fabric.byNodeIP(ip))?.name;
    const hasCrossed = passed.some(isWire);
    const isRemote = target !== fault.node;
    if (target === undefined || (isRemote && hasCrossed)) return stations;
    const add = (kind: InterfaceKind, device: string, node = target) =>
      stations.push({ kind, device, node });
    const isTunnelled = owner !== undefined && fabric.backend === 'vxlan';
    if (isRemote) {
      if (isTunnelled) add('tunnel', TUNNEL, fault.node);
      add('ethernet', ETHERNET, fault.node);
      stations.push({ kind: 'wire', node: fault.node });
    }
    const isBeforeNode = isRemote || fault.cause === 'lost';
    if (isBeforeNode) add('ethernet', ETHERNET);
    if (isTunnelled && (isBeforeNode || fault.cause === 'tunnel')) add('tunnel', TUNNEL);
    if (owner && !passed.some((s) => s.kind === 'bridge' && s.node === target))
      add('bridge', BRIDGE);
    if (owner?.cni.ownerOf(ip) === undefined) return stations;
    add('veth', vethName(ip));
    add('pod', ETHERNET);
    return stations;
  }
}
