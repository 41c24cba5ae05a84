import type { Tuple } from '../kernel/Conntrack.ts';

/** The headers of a packet on a link. */
export interface Frame {
  readonly packet: Tuple;
  readonly ttl: number;
  readonly macs: readonly [source: string, destination: string];
}

/** A packet at one interface. */
export interface Sighting extends Frame {
  /** µs since it was sent. */
  readonly at: number;
  readonly machine: string;
  /** The address of the Pod whose interface it is; '' for one of the node. */
  readonly pod: string;
  readonly device: string;
  /** As tcpdump prints it: `P` arrives for another MAC address than the device's. */
  readonly direction: 'In' | 'Out' | 'P';
  /** The bridge passes it from port to port, so its own interface sees it only when promiscuous. */
  readonly isSwitched?: boolean;
  /** The frame inside a VXLAN packet. */
  readonly inner?: Frame;
}
