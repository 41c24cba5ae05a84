/** The calculation for one metric of an autoscaler. */
export interface MetricCalculation {
  /** The measured value and the target as kubectl prints them: `250%`, `100m`. */
  readonly value: string;
  readonly target: string;
  readonly ratio: number;
  /** The ratio with assumed values for unready Pods and Pods without metrics. */
  readonly adjustedRatio?: number;
  /** The number of Pods by which the ratio is multiplied. */
  readonly pods: number;
  readonly unready: number;
  readonly missing: number;
  /** Why the metric proposes the current count: the ratio is near 1, or the assumptions reverse it. */
  readonly kept?: 'tolerance' | 'reversed';
  readonly replicas: number;
}

/** The steps of one sync of an autoscaler. */
export interface ScalingDecision {
  readonly at: number;
  readonly current: number;
  readonly desired: number;
  /** By metric of the spec: its name with the calculation or an error message. */
  readonly metrics: readonly {
    readonly name: string;
    readonly result: MetricCalculation | string;
  }[];
  readonly tolerances: { readonly down: number; readonly up: number };
  /** The highest proposal of the metrics, before and after the stabilization window. */
  readonly proposed?: number;
  readonly stabilized?: number;
  /** The time at which the recommendation that holds the count leaves the window. */
  readonly heldUntil?: number;
  /** The reason that limits or prevents scaling: `ScaleUpLimit`, `ScalingDisabled`. */
  readonly limit?: string;
  readonly error?: string;
}
