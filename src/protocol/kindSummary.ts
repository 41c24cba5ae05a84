import type { AppEntrance, AppGate, AppGauge, AppService, AppUse } from './application.ts';
import type { AppGateway, AppGatewayClass, AppGrant, AppHttpRoute } from './gateways.ts';

export interface PolicySummary {
  readonly of: 'policy';
  /** '' selects all Pods. */
  readonly selector: string;
  readonly workloads: readonly string[];
  /** Is undefined for a direction that the policy does not limit. */
  readonly ingress: AppGate['rules'] | undefined;
  readonly egress: AppGate['rules'] | undefined;
}

/** A ConfigMap, Secret or claim. */
export interface ShelfSummary {
  readonly of: 'shelf';
  /** Is undefined for a claim. */
  readonly keys: readonly string[] | undefined;
  readonly users: readonly (Pick<AppUse, 'how' | 'path'> & { readonly workload: string })[];
}

export interface WorkloadSummary {
  readonly of: 'workload';
  readonly containers: readonly { readonly name: string; readonly image: string }[];
  /** The newest first. Empty unless its Pods are of several revisions. */
  readonly versions: readonly {
    readonly version: string;
    readonly updated: boolean;
    readonly pods: number;
    readonly ready: number;
  }[];
}

/** `users` are the keys of a class's Gateways, or of the routes that name a Gateway. */
export type GatewayApiSummary = { readonly of: 'gatewayApi' } & (
  | { readonly class: AppGatewayClass; readonly users: readonly string[] }
  | { readonly gateway: AppGateway; readonly users: readonly string[] }
  | { readonly route: AppHttpRoute }
  | { readonly grant: AppGrant }
);

/** What the inspector shows first of an object, by its kind. */
export type KindSummary =
  | { readonly of: 'service'; readonly service: AppService }
  | { readonly of: 'entrance'; readonly entrance: AppEntrance; readonly missing: readonly string[] }
  | { readonly of: 'autoscaler'; readonly gauge: AppGauge; readonly target: string }
  | GatewayApiSummary
  | PolicySummary
  | ShelfSummary
  | WorkloadSummary;
