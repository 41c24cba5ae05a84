import { PMap } from '../../../sim/PMap.ts';
import type { IptablesKernel } from '../iptables/IptablesKernel.ts';
import { EMPTY_KERNEL } from '../iptables/IptablesKernel.ts';
import type { ServicePortInfo } from '../model/ServicePortInfo.ts';
import type { PortalRule } from './portalRules.ts';

/** A Service port that is served: kube-proxy listens on a port of the node for it. */
export interface UserspaceService {
  readonly port: ServicePortInfo;
  readonly proxyPort: number;
  readonly rules: readonly PortalRule[];
  /** Sockets that reserve addresses and ports of the node: `IP:port/protocol`. */
  readonly sockets: readonly string[];
}

/** A client's endpoint, for session affinity. */
interface Client {
  readonly endpoint: string;
  /** Microseconds. */
  readonly lastUsed: number;
}

/** The balancer's state for a Service port. */
export interface Balanced {
  /** `IP:port`, shuffled. */
  readonly endpoints: readonly string[];
  /** The next one's position. */
  readonly index: number;
  readonly sticky: boolean;
  readonly ttlSeconds: number;
  readonly clients: Readonly<Record<string, Client>>;
}

/** Returns the initial state of the userspace proxier. */
export function userspaceState() {
  return {
    /** By name of the Service port. */
    services: new PMap<string, UserspaceService>(),
    /** Names of the ports of a Service. */
    names: new PMap<string, readonly string[]>(),
    /** Service port that listens on a port: `tcp 34567`. */
    listeners: new PMap<string, string>(),
    /** Owner of a socket on an address and port of the node. */
    sockets: new PMap<string, string>(),
    tables: EMPTY_KERNEL as IptablesKernel,
    /** Rules of all Services. */
    rules: 0,
    balanced: new PMap<string, Balanced>(),
    usedPorts: new PMap<number, true>(),
  };
}
