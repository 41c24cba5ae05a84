import { inRange } from '../netfilter/ranges.ts';

/** A network interface. */
export interface Device {
  readonly index: number;
  readonly name: string;
  readonly kind: 'loopback' | 'ethernet' | 'bridge' | 'veth' | 'dummy' | 'vxlan';
  readonly mac: string;
  readonly mtu: number;
  readonly addresses: readonly { readonly ip: string; readonly bits: number }[];
  /** The other end of a veth pair. `namespace` is the id that this side has for its namespace. */
  readonly peer?: { readonly index: number; readonly namespace: number; readonly mac: string };
  /** The bridge whose port it is. */
  readonly master?: string;
}

/** A route of the main table. */
export interface Route {
  readonly network: string;
  readonly bits: number;
  /** Absent for the device's own network. */
  readonly via?: string;
  readonly device: string;
  /** The source address of the packets that the namespace itself sends this way. */
  readonly source: string;
}

/** An entry of the ARP table. */
export interface Neighbour {
  readonly ip: string;
  readonly device: string;
  readonly mac: string;
  readonly state: 'REACHABLE' | 'STALE' | 'PERMANENT';
  /** For another node's VXLAN device: the address of that node. */
  readonly remote?: string;
}

/** A socket that waits for connections or datagrams. */
export interface ListeningSocket {
  readonly protocol: string;
  readonly host: string;
  readonly port: number;
  /** '' for a socket of the kernel. */
  readonly program: string;
  /** Absent or 0 if the process has no id here. */
  readonly pid?: number;
}

/** One end of a TCP connection. */
export interface ConnectedSocket {
  readonly host: string;
  readonly port: number;
  readonly peer: { readonly host: string; readonly port: number };
  readonly state: 'SYN_SENT' | 'ESTABLISHED';
}

/** The network of a node or a Pod, as its tools see it. Derived, plain data. */
export interface NetworkNamespace {
  readonly devices: readonly Device[];
  /** By network address and then by length, so the default route is the first. */
  readonly routes: readonly Route[];
  readonly neighbours: readonly Neighbour[];
  readonly sockets: readonly ListeningSocket[];
  readonly connections: readonly ConnectedSocket[];
}

/** Returns the route with the longest prefix that matches an address. */
export function routeTo(routes: readonly Route[], ip: string): Route {
  return routes.findLast(({ network, bits }) => inRange(`${network}/${bits}`, ip))!;
}

/** Returns whether packets to an address stay in the namespace. */
export function isLocal(devices: readonly Device[], ip: string): boolean {
  return ip.startsWith('127.') || devices.some((d) => d.addresses.some((a) => a.ip === ip));
}
