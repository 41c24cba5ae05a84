import type { ProxyProtocol } from '../model/ServicePortInfo.ts';

/** An address that connections to a Service are sent to. */
export interface Backend {
  readonly ip: string;
  readonly port: number;
}

/** A backend with its state in the backend map. One in `maintenance` is not ready, and has no slot. */
export interface StatedBackend extends Backend {
  readonly state: 'active' | 'terminating' | 'maintenance';
}

/** The wildcard address of a node port, which matches the IP of any node. */
export const ANY_ADDRESS = '0.0.0.0';

/** What the service map is searched by. */
export interface FrontendAddress {
  readonly ip: string;
  readonly port: number;
  readonly protocol: ProxyProtocol;
  /** `internal` is for clients in the cluster, and exists only if `hasTwoScopes`. */
  readonly scope: 'external' | 'internal';
}

/** One address of a Service port in the service map: its slot 0, and the slots of its backends. */
export interface Frontend extends FrontendAddress {
  /** `namespace/name` */
  readonly service: string;
  /** `namespace/name:port` */
  readonly name: string;
  readonly type: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'ExternalIPs';
  /** Slot 1 and those after it. An affinity holds only while its backend is `active` here. */
  readonly backends: readonly StatedBackend[];
  /** These are only in the backend map, so that their connections survive. */
  readonly notReady: readonly StatedBackend[];
  /** The number of slots that are chosen from. Terminating backends wait behind them. */
  readonly count: number;
  /** 0 for none. */
  readonly affinitySeconds: number;
  /** Empty: no restriction. If all ranges are IPv6, every IPv4 client is denied. */
  readonly sourceRanges: readonly string[];
  /** The Service's traffic policies. */
  readonly externalLocal: boolean;
  readonly internalLocal: boolean;
  /** Clients in the cluster must use the `internal` entry. An external IP has the flag, but no such entry. */
  readonly hasTwoScopes: boolean;
}

/** The eBPF maps that an agent has written to a node's kernel. Plain data, which nodes may share. */
export interface ServiceMaps {
  /** The service map, by `frontendKey`. A node port is stored only for `ANY_ADDRESS`. */
  readonly frontends: Readonly<Record<string, Frontend>>;
  /** The backend map: the ID of each backend, by `backendKey`. */
  readonly backendIds: Readonly<Record<string, number>>;
  /** The state of each backend, by `backendKey`. */
  readonly backendStates: Readonly<Record<string, StatedBackend['state']>>;
  readonly lastBackendId: number;
}

/** Returns a backend's address as the maps are listed: `10.244.1.5:80/TCP`. */
export function backendKey({ ip, port }: Backend, protocol: ProxyProtocol): string {
  return `${ip}:${port}/${protocol.toUpperCase()}`;
}

/** Returns the same for a frontend, with `/i` for the internal scope. */
export function frontendKey(address: FrontendAddress): string {
  return backendKey(address, address.protocol) + (address.scope === 'internal' ? '/i' : '');
}
