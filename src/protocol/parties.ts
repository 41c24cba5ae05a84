import type { PodNetworkBackend } from '../engine/api/ClusterCommand.ts';

/** Names the client outside of the cluster, among Pods (`default/client`). */
export const OUTSIDE_CLIENT = 'outside';

/** Labels of a Service that was added for a case of the view Traffic: the case, and the user's Service. */
export const CASE_LABEL = 'kubarium/case';
export const CASE_OF_LABEL = 'kubarium/case-of';

/** Returns the name of the Service that is added for a case. */
export function caseName(service: string, id: string): string {
  return `${service.slice(0, 36).replace(/-+$/, '')}-${id}`;
}

/** The Service (`default/web`) and client that the user chose; '' or an unknown name for the default. */
export interface Choice {
  readonly service: string;
  readonly client: string;
}

/** A choice, and whose kube-proxies count for `synced`. */
export interface PartiesQuestion extends Choice {
  /** Another request is sent instead, which may meet the rules of any node. */
  readonly anyNode?: boolean;
}

/** A Service with its first TCP port. */
export interface Target {
  readonly namespace: string;
  readonly name: string;
  /** The case for which it was added; '' for a user's own Service. */
  readonly case: string;
  readonly selector: Readonly<Record<string, string>> | undefined;
  readonly port: number;
  readonly targetPort: number | string;
  /** '' for a headless Service. */
  readonly clusterIP: string;
  /** 0 and '' if it has none. */
  readonly nodePort: number;
  readonly balancerIP: string;
  /** Number of ready endpoints. */
  readonly ready: number;
}

/** Who can call whom. `service` and `client` are '' if there is none. */
export interface Parties extends Choice {
  /** What can be chosen; of a large cluster only a part. */
  readonly services: readonly string[];
  readonly clients: readonly string[];
  /** The Service that is called: that of the open case, or else the chosen one. */
  readonly target: Target | undefined;
  /** The node that a client outside calls. It has an endpoint if any node has. */
  readonly entry: { readonly name: string; readonly ip: string } | undefined;
  /** Whether no kube-proxy that the next request may meet first has a sync pending. */
  readonly synced: boolean;
  /** The cluster has a DNS Service, so a Pod can call a name. */
  readonly hasDns: boolean;
  readonly podNetwork: PodNetworkBackend;
}
