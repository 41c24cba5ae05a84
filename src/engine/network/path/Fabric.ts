import type { ClientListener } from '../client/ClientListener.ts';
import type { Cni } from '../cni/Cni.ts';
import type { PodFirewall } from '../cni/policy/PodFirewall.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import type { Kernel } from '../kernel/Kernel.ts';
import type { PodNetworkBackend } from '../../api/ClusterCommand.ts';

/** The machine that represents all clients outside of the cluster. */
export const OUTSIDE = 'client';

/** A machine as packets see it. */
export interface NetMachine {
  readonly name: string;
  readonly ip: string;
  readonly kernel: Kernel;
  readonly cni: Cni;
  readonly firewall: PodFirewall;
  /** It has power. */
  readonly up: boolean;
}

/**
 * The network between machines: every node has a route to every other node's Pod range
 * (`10.244.2.0/24 via 10.0.0.22`). Routes are there as soon as a node's CNI is configured: no agent
 * writes them.
 */
export interface Fabric {
  /** The range of all Pods; packets that leave it are masqueraded with the node's address. */
  readonly podNetwork: string;
  readonly backend: PodNetworkBackend;
  readonly listeners: readonly ClientListener[];
  machines(): readonly NetMachine[];
  byName(machine: string): NetMachine | undefined;
  byNodeIP(ip: string): NetMachine | undefined;
  /** Returns the machine whose Pod range holds an address. */
  byPodIP(ip: string): NetMachine | undefined;
  /** Returns the machine that gets an outside packet addressed to no machine's own IP. */
  gateway(p: Tuple): NetMachine | undefined;
  /** Draws the time over the wire in µs; -1 when the packet is lost. */
  wire(from: string, to: string): number;
}
