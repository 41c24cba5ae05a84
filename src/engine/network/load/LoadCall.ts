/** A request of a load that has ended. */
export interface LoadCall {
  /** µs: when it was sent, and how long it took. */
  readonly at: number;
  readonly us: number;
  /** HTTP status; -1: there was no answer. */
  readonly status: number;
  /** `ok`, or why there was no answer. */
  readonly outcome: string;
  /** IP of the Pod that responded or failed to respond; '' for none. */
  readonly endpoint: string;
  /** The mode of the rules on the client's node, of ipvs with its scheduler: `ipvs rr`. */
  readonly mode: string;
}

/** Nearest-rank percentile, 0 … 100, of values in rising order; 0 of none. */
export function rank(sorted: readonly number[], p: number): number {
  return sorted[Math.max(0, Math.ceil((p / 100) * sorted.length) - 1)] ?? 0;
}
