import type { TrafficFrom } from '../engine/api/ClusterCommand.ts';
import type { Dataplane } from '../engine/api/Dataplane.ts';
import type { SaidOfRule } from './networkAnswers.ts';
import type { Outcome, PacketEnd } from './outcome.ts';

/** The kind of address by which a client calls a Service. `Headless` is a Pod's own address. */
export type ServiceAddressKind =
  | 'ClusterIP'
  | 'NodePort'
  | 'LoadBalancer'
  | 'ExternalIP'
  | 'Headless';

/** A client and a Service, before any request. */
export interface PathQuestion {
  readonly from: TrafficFrom;
  /** `namespace/name` */
  readonly service: string;
  /** The default is the ClusterIP. A headless Service ignores it. */
  readonly by?: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | undefined;
  /** The Service's port; the default is its first TCP port. */
  readonly port?: number | undefined;
  /** The node that a client from outside reaches; the default is the first worker. */
  readonly node?: string | undefined;
}

/** A line of a node's rules, as its tool prints it. */
export interface PathRule {
  /** Its table and chain, map or virtual server. */
  readonly place: string;
  readonly text: string;
  readonly says?: SaidOfRule;
}

export interface PathNode {
  readonly name: string;
  readonly ip: string;
  readonly ready: boolean;
}

/** A Pod, or a machine or external address without `namespace`. */
export interface PathParty {
  readonly namespace: string;
  readonly name: string;
  /** The name of the Pod's topmost owner, or its own. */
  readonly workload: string;
  readonly ip: string;
}

/** An endpoint of the Service. */
export interface PathBackend extends PathParty {
  /** `IP:port` */
  readonly address: string;
  readonly node: PathNode;
  /** An EndpointSlice lists it as ready. A rule that is out of date can lead to one that is not. */
  readonly ready: boolean;
  /** False when the node's rules leave it out, as a traffic policy does. */
  readonly eligible: boolean;
  /** The rule, real server or slot that leads to it. */
  readonly rule?: PathRule;
  /** Its entry in the eBPF backend map. */
  readonly mapped?: { readonly id: number; readonly rule: PathRule };
  /** It has a slot, which is counted only while no backend is active. */
  readonly isTerminating?: true;
}

/** A rule of a list or an element of a map; without `rule`, `count` of them that are left out. */
export interface PathEntry {
  /** Position in the list, from 0. */
  readonly index: number;
  readonly count: number;
  /** `10.96.0.1:443`; '' for the jump to the node ports. */
  readonly address: string;
  /** The Service's name, or its port's name when there are several. */
  readonly name: string;
  readonly rule?: PathRule;
}

/** What a node's kernel has for one client and one address of a Service. */
export interface PathSetting {
  readonly mode: Dataplane;
  /** The node is in another mode, which has not removed these rules. */
  readonly leftover: boolean;
  /** The node whose rules apply. */
  readonly node: PathNode;
  /** The program that writes them runs: kube-proxy, or in ebpf the agent. */
  readonly proxyRuns: boolean;
  /** When it last wrote, µs. */
  readonly syncedAt: number;
  readonly client: PathParty & { readonly at: TrafficFrom['at'] };
  readonly service: {
    readonly namespace: string;
    readonly name: string;
    readonly by: ServiceAddressKind;
    /** `IP:port`; '' for a headless Service before a request. */
    readonly address: string;
    /** False when the client calls a port that the Service lacks. */
    readonly hasPort: boolean;
    /** The TCP ports of its ClusterIP. */
    readonly ports: readonly number[];
    /** The traffic policy for this address is Local. */
    readonly local: boolean;
    readonly affinity: boolean;
  };
  /** The rules of the list in six rows at most, or five elements of the map and their rest. Empty in ipvs. */
  readonly entries: readonly PathEntry[];
  /** The `index` of the Service's entry (0 for a virtual server); -1 without one. */
  readonly own: number;
  /** The virtual server in ipvs, and the rule that picks an endpoint in nftables. */
  readonly picker?: PathRule;
  /** '' outside of ipvs. */
  readonly scheduler: string;
  /** The eligible ones first, in the order of the rules or of the turns. */
  readonly backends: readonly PathBackend[];
}

/** Both ends of a packet, each as `IP:port`. */
export interface PathPacket {
  readonly from: string;
  readonly to: string;
}

/** The first packet of a connection. */
export interface PathAttempt {
  /** As the client's program addressed it, and after the rules or maps of the setting's node. */
  readonly sent: PathPacket;
  readonly translated: PathPacket;
  /** Index in `backends`; -1 when it was sent to none. */
  readonly backend: number;
  readonly end: PacketEnd;
  /** The rule that rejected or dropped it. */
  readonly rule?: PathRule;
  /** The slot of the service map that an eBPF program chose, and the backend ID in it. */
  readonly chosen?: { readonly slot: number; readonly id: number };
  /** That rule is one that the iptables mode has left behind. */
  readonly isLeftover?: true;
  /** IPVS refused it because its hash leads to a server of weight 0. */
  readonly isDraining?: true;
  /** Names of the NetworkPolicies that dropped it. */
  readonly policies: readonly string[];
}

/** One request to a Service, as the engine recorded it. */
export interface RequestPath {
  /** Is unique within a run. */
  readonly id: string;
  /** When its first packet was sent, µs. */
  readonly at: number;
  readonly setting: PathSetting;
  /** The client's connection. In userspace it ends at kube-proxy. */
  readonly first: PathAttempt;
  /** The connections that kube-proxy opened for it, in userspace. */
  readonly dials: readonly PathAttempt[];
  /** The time from the first of them to the last, µs. */
  readonly retriedUs: number;
  /** Session affinity chose the endpoint. ipvs and userspace do not record it, so it is true there. */
  readonly sticky: boolean;
  /** The destination that the connection's entry gave to the client's second packet. */
  readonly laterTo?: string;
  /** A path begins after DNS, and is drawn for plain HTTP. */
  readonly outcome: Exclude<Outcome, 'unresolved' | 'connected' | 'tls'>;
  /** 0 without an answer. */
  readonly status: number;
  /** `200 OK`; '' without an answer. */
  readonly answer: string;
  /** Its verdict is `good`. */
  readonly ok: boolean;
  /** Index in `backends` of the Pod that answered; -1 without an answer. */
  readonly answeredBy: number;
}
