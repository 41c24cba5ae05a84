import type { KubeObject } from '../meta/ObjectMeta.ts';

/** The root path of the resource metrics API. */
export const RESOURCE_METRICS = '/apis/metrics.k8s.io/v1beta1';

/** Quantities by resource: `cpu`, `memory`. */
export type ResourceUsage = Readonly<Record<string, string>>;

interface Sampled extends KubeObject {
  /** The end of the window. */
  readonly timestamp: string;
  /** `15s`. */
  readonly window: string;
}

/** Models: metrics.k8s.io/v1beta1 NodeMetrics */
export interface NodeMetrics extends Sampled {
  readonly usage: ResourceUsage;
}

/** Models: metrics.k8s.io/v1beta1 PodMetrics */
export interface PodMetrics extends Sampled {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceUsage }[];
}

/** An item of the custom or external metrics API. */
export interface MetricValue {
  readonly describedObject?: { readonly name: string };
  readonly value: string;
}
