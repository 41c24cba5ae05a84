import { ipv4Number } from '../../go/ip.ts';
import { SECOND } from '../../sim/time.ts';
import { gatewayOf } from '../cni/hostLocal.ts';
import { lastPacketAt } from '../kernel/Conntrack.ts';
import { ipvsOf } from '../kernel/NodeRules.ts';
import { inRange } from '../netfilter/ranges.ts';
import type { Fabric, NetMachine } from '../path/Fabric.ts';
import {
  BRIDGE,
  ETHERNET,
  LOOPBACK_MTU,
  macOf,
  MTU,
  NO_MAC,
  podMtu,
  subnetOf,
  TUNNEL,
  TUNNEL_PORT,
  tunnelAddress,
  vethName,
} from './addresses.ts';
import type { Device, Neighbour, NetworkNamespace, Route } from './NetworkNamespace.ts';
import { isLocal, routeTo } from './NetworkNamespace.ts';

type Wiring = Pick<NetworkNamespace, 'devices' | 'routes'>;

/** net.ipv4.neigh.default.base_reachable_time_ms */
const REACHABLE_US = 30 * SECOND;

const ANYWHERE = '0.0.0.0/0';
const ETHERNET_INDEX = 2;

/** The tunnel is created before the bridge. */
const bridgeIndex = ({ backend }: Fabric): number => ETHERNET_INDEX + (backend === 'vxlan' ? 2 : 1);

const LOOPBACK: Device = {
  index: 1,
  name: 'lo',
  kind: 'loopback',
  mac: NO_MAC,
  mtu: LOOPBACK_MTU,
  addresses: [{ ip: '127.0.0.1', bits: 8 }],
};

const bitsOf = (cidr: string): number => Number(cidr.split('/')[1]);

function route(cidr: string, { name, addresses }: Device, via?: string): Route {
  const bits = bitsOf(cidr);
  const { network } = subnetOf(cidr.split('/')[0]!, bits);
  return { network, bits, via, device: name, source: addresses[0]!.ip };
}

/** Returns the node's end of a Pod's veth pair. Its index grows with the address, as both do on a new node. */
function vethOf(fabric: Fabric, podCIDR: string, ip: string): Device {
  const offset = ipv4Number(ip) - ipv4Number(gatewayOf(podCIDR));
  return {
    index: bridgeIndex(fabric) + offset,
    name: vethName(ip),
    kind: 'veth',
    mac: macOf('veth', ip),
    mtu: podMtu(fabric.backend),
    addresses: [],
    peer: { index: ETHERNET_INDEX, namespace: offset - 1, mac: macOf('pod', ip) },
    master: BRIDGE,
  };
}

function podWiring(fabric: Fabric, { cni }: NetMachine, ip: string): Wiring {
  // Docker's containers have addresses outside of the node's range.
  const range = inRange(cni.state.podCIDR, ip) ? cni.state.podCIDR : `${ip}/24`;
  const { index, mac, mtu } = vethOf(fabric, range, ip);
  const ethernet: Device = {
    index: ETHERNET_INDEX,
    name: ETHERNET,
    kind: 'veth',
    mac: macOf('pod', ip),
    mtu,
    addresses: [{ ip, bits: bitsOf(range) }],
    peer: { index, namespace: 0, mac },
  };
  const routed = [ANYWHERE, fabric.podNetwork].map((cidr) =>
    route(cidr, ethernet, gatewayOf(range)),
  );
  return { devices: [LOOPBACK, ethernet], routes: [...routed, route(range, ethernet)] };
}

/** Returns the prefix length of the one network that all machines are on. */
function machineBits(machines: readonly NetMachine[], ip: string): number {
  return [24, 16].find((bits) => machines.every((m) => inRange(`${ip}/${bits}`, m.ip))) ?? 8;
}

function tunnelOf({ backend }: Fabric, ip: string, podCIDR: string): Device | undefined {
  if (backend !== 'vxlan' || podCIDR === '') return undefined;
  return {
    index: ETHERNET_INDEX + 1,
    name: TUNNEL,
    kind: 'vxlan',
    mac: macOf('tunnel', ip),
    mtu: podMtu(backend),
    addresses: [{ ip: tunnelAddress(podCIDR), bits: 32 }],
  };
}

function nodeWiring(fabric: Fabric, { ip, cni, kernel }: NetMachine): Wiring {
  const machines = fabric.machines();
  const bits = machineBits(machines, ip);
  const ethernet: Device = {
    index: ETHERNET_INDEX,
    name: ETHERNET,
    kind: 'ethernet',
    mac: macOf('node', ip),
    mtu: MTU,
    addresses: [{ ip, bits }],
  };
  const { podCIDR, leases } = cni.state;
  const tunnel = tunnelOf(fabric, ip, podCIDR);
  const devices = [LOOPBACK, ethernet, ...(tunnel ? [tunnel] : [])];
  const routes = [
    route(ANYWHERE, ethernet, gatewayOf(`${ip}/${bits}`)),
    route(`${ip}/${bits}`, ethernet),
  ];
  for (const other of machines) {
    const range = other.cni.state.podCIDR;
    if (range === '' || other.ip === ip) continue;
    routes.push(route(range, tunnel ?? ethernet, tunnel ? tunnelAddress(range) : other.ip));
  }
  if (podCIDR !== '') {
    const gateway = gatewayOf(podCIDR);
    const bridge: Device = {
      index: bridgeIndex(fabric),
      name: BRIDGE,
      kind: 'bridge',
      mac: macOf('pod', gateway),
      mtu: podMtu(fabric.backend),
      addresses: [{ ip: gateway, bits: bitsOf(podCIDR) }],
    };
    devices.push(bridge, ...leases.keys().map((pod) => vethOf(fabric, podCIDR, pod)));
    routes.push(route(podCIDR, bridge));
  }
  const virtual = ipvsOf(kernel.state.rules)?.addresses;
  if (virtual) {
    devices.push({
      index: bridgeIndex(fabric) + (podCIDR === '' ? 0 : 2 ** (32 - bitsOf(podCIDR))),
      name: 'kube-ipvs0',
      kind: 'dummy',
      mac: macOf('dummy', ip),
      mtu: MTU,
      addresses: Object.keys(virtual).map((address) => ({ ip: address, bits: 32 })),
    });
  }
  return { devices, routes };
}

/** Returns the devices and routes of a Pod, or for `podIP` '' those of its node. */
export function wiringOf(fabric: Fabric, m: NetMachine, podIP: string): Wiring {
  const { devices, routes } = podIP === '' ? nodeWiring(fabric, m) : podWiring(fabric, m, podIP);
  return {
    devices: devices.toSorted((a, b) => a.index - b.index),
    routes: routes.toSorted(
      (a, b) => ipv4Number(a.network) - ipv4Number(b.network) || a.bits - b.bits,
    ),
  };
}

/** Returns the addresses with which a Pod or node has exchanged packets, and the time of the last one. */
function peersOf({ kernel, cni }: NetMachine, podIP: string, now: number): Map<string, number> {
  const peers = new Map<string, number>();
  for (const c of kernel.conntrack.list(now)) {
    const isUnanswered = c.state === 'SYN_SENT' || c.state === 'UNREPLIED';
    if (isUnanswered && c.original.dport !== TUNNEL_PORT) continue;
    for (const { src, dst } of [c.original, c.reply]) {
      const isOwn =
        podIP === ''
          ? !(cni.ownerOf(c.original.src) && cni.ownerOf(c.original.dst))
          : src === podIP;
      const peer = podIP === '' ? src : dst;
      if (isOwn) peers.set(peer, Math.max(peers.get(peer) ?? 0, lastPacketAt(c)));
    }
  }
  return peers;
}

/** Adds the neighbours to `wiringOf`. No ARP is sent: they are the next hops of the tracked connections. */
export function namespaceOf(
  fabric: Fabric,
  m: NetMachine,
  podIP: string,
  now: number,
): Omit<NetworkNamespace, 'sockets' | 'connections'> {
  const { devices, routes } = wiringOf(fabric, m, podIP);
  const neighbours = new Map<string, Neighbour>();
  for (const [peer, at] of [...peersOf(m, podIP, now)].sort((a, b) => a[1] - b[1])) {
    if (isLocal(devices, peer)) continue;
    const { via: ip = peer, device } = routeTo(routes, peer);
    const mac = macOf(podIP === '' && device === ETHERNET ? 'node' : 'pod', ip);
    neighbours.set(ip, { ip, device, mac, state: now - at < REACHABLE_US ? 'REACHABLE' : 'STALE' });
  }
  for (const { network: ip, device } of routes.filter((r) => r.device === TUNNEL)) {
    const remote = fabric.byPodIP(ip)!.ip;
    neighbours.set(ip, { ip, device, mac: macOf('tunnel', remote), state: 'PERMANENT', remote });
  }
  return { devices, routes, neighbours: [...neighbours.values()] };
}
