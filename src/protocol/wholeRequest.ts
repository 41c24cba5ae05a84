import type { DnsAnswer } from '../engine/network/dns/Dns.ts';
import type { Outcome } from './outcome.ts';
import type { PathNode, PathPacket, PathParty, PathSetting, RequestPath } from './requestPath.ts';

/** Why a packet did not arrive. */
export interface PacketFault {
  readonly cause:
    | 'forwarding'
    | 'tunnel'
    | 'policy'
    /** A response passed the bridge without NAT, so it has the wrong source. */
    | 'bridge'
    /** The same, because it avoided the node that had translated the request. */
    | 'source'
    | 'noPod'
    /** No machine of the cluster has the address. */
    | 'outside'
    /** It has a Service's address, for which its node has no rule and no entry in a map. */
    | 'untranslated'
    /** The connect hook found no backend, so it was never sent. */
    | 'noBackend'
    | 'lost'
    | 'rejected'
    | 'dropped'
    | 'closed';
  readonly node: string;
  /** Names of the NetworkPolicies that dropped it. */
  readonly policies: readonly string[];
}

/** One name of the search list, with the result of its queries for all record types. */
export interface NameQuery {
  /** The search domain; '' for the name as typed. */
  readonly suffix: string;
  /** `NOERROR` is a response without records. */
  readonly result: DnsAnswer['rcode'] | 'found' | 'pending' | 'unanswered' | 'unasked';
  readonly records: readonly string[];
  readonly fault?: PacketFault | undefined;
}

/** How a client resolved a name. */
export interface NameLookup {
  /** As typed. */
  readonly name: string;
  readonly ndots: number;
  /** `IP:port` */
  readonly server: string;
  readonly isClusterDns: boolean;
  /** The last query got no response because the Service kube-dns has no endpoints. */
  readonly hasNoEndpoints: boolean;
  /** The client sent all queries without waiting for a response, as busybox's nslookup does. */
  readonly isParallel: boolean;
  readonly queries: readonly NameQuery[];
  /** Index of the query that found records, or else of the last one that was sent. */
  readonly last: number;
  /** What the records are, and the Service that has the name. */
  readonly found: 'clusterIP' | 'pods' | 'records';
  readonly service: Pick<PathParty, 'namespace' | 'name'> | undefined;
}

/** The headers of a packet, and those of the VXLAN packet around it. */
export interface Headers extends PathPacket {
  readonly ttl: number;
  readonly outer?: Headers;
}

/** `pod` is a Pod's own eth0, and `ethernet` that of a node. */
export type InterfaceKind = 'pod' | 'veth' | 'bridge' | 'tunnel' | 'ethernet' | 'loopback';

/** A place on a packet's way. `packet` is how it left there, and is absent if it did not get there. */
export type Station = { readonly node: string; readonly packet?: Headers } & (
  | { readonly kind: InterfaceKind; readonly device: string }
  | { readonly kind: 'nat' | 'proxy' }
  /** `via` is a third node that passed the packet on. */
  | { readonly kind: 'wire'; readonly via?: string }
  /** `line` is the route as `ip route` prints it. */
  | {
      readonly kind: 'route';
      readonly range: string;
      readonly nextHop: string;
      readonly line: string;
    }
  | { readonly kind: 'fault'; readonly fault: PacketFault }
);

/** The way of a connection's first packet. In userspace mode it continues with that of kube-proxy. */
export interface Crossing {
  readonly sent: Headers;
  /** The nodes at both ends. Outside of the cluster the name is ''. */
  readonly nodes: readonly [PathNode, PathNode];
  readonly server: PathParty;
  readonly stations: readonly Station[];
  /** How often the packet was sent. */
  readonly tries: number;
  /** Why the packet, or else its response, opened no connection. */
  readonly fault: PacketFault | undefined;
  readonly responseFault: PacketFault | undefined;
}

/** One request with its three legs. A leg that it skipped or did not reach is absent. */
export interface WholeRequest {
  /** Is unique within a run. */
  readonly id: string;
  readonly client: PathSetting['client'];
  /** `host:port` as the client called it; only the name if it opened no connection. */
  readonly address: string;
  /** What a client outside asked for by a host name, which an Ingress or a Gateway routes by. */
  readonly url?: string | undefined;
  readonly lookup?: NameLookup | undefined;
  readonly path?: RequestPath | undefined;
  /** It called a Service on a node that has neither rules nor maps, so it has no `path`. */
  readonly isUnserved?: boolean | undefined;
  readonly crossing?: Crossing | undefined;
  /** `resolved` is a lookup without a connection. */
  readonly outcome: Outcome | 'resolved';
  /** `200 OK`; '' without an HTTP response. */
  readonly answer: string;
  readonly ok: boolean;
}
