/** Millicores or bytes at some times. `request` and `limit` are 0 when they are not set. */
export interface UsageSeries {
  readonly values: readonly number[];
  readonly request: number;
  readonly limit: number;
}

/** The usage of a container, Pod or node. The limit of a node is its allocatable amount. */
export interface Usage {
  readonly cpu: UsageSeries;
  readonly memory: UsageSeries;
}

/** The recent usage of a node, or of each container of a Pod. */
export interface UsageHistory {
  readonly times: readonly number[];
  readonly parts: readonly (Usage & { readonly name: string })[];
}

/** The recent load on a Service, and the Pods that it selects. */
export interface LoadHistory {
  readonly times: readonly number[];
  /** Finished and failed requests per second. */
  readonly rate: readonly number[];
  readonly errors: readonly number[];
  /** The number of running Pods, and their mean usage. */
  readonly replicas: readonly number[];
  readonly cpu: UsageSeries;
}
