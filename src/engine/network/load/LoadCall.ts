/** A request of a load that has ended. */
export interface LoadCall {
  /** µs: when it was sent, and how long it took. */
  readonly at: number;
  readonly us: number;
  /** HTTP status; -1: there was no answer. */
  readonly status: number;
  /** `ok`, or why there was no answer. */
  readonly outcome: string;
  /** IP of the Pod that responded; without a response, where the first packet went. */
  readonly endpoint: string;
  /** The mode of the rules on the client's node, of ipvs with its scheduler: `ipvs rr`. */
  readonly mode: string;
}

/** Returns whether a call got no response, or one with an error status. */
export function isFailure({ status }: LoadCall): boolean {
  return status < 200 || status >= 400;
}

/** The sums over some calls; times are in µs. */
export interface CallTotals {
  count: number;
  sum: number;
  min: number;
  max: number;
  readonly byStatus: Record<string, number>;
}

/** Adds a call to totals. */
export function addCall(t: CallTotals, { us, status }: LoadCall): void {
  t.min = t.count === 0 ? us : Math.min(t.min, us);
  t.max = Math.max(t.max, us);
  t.count++;
  t.sum += us;
  t.byStatus[status] = (t.byStatus[status] ?? 0) + 1;
}

/** Returns new totals of some calls and of earlier ones. */
export function totalsOf(calls: readonly LoadCall[], earlier?: CallTotals): CallTotals {
  const totals = {
    count: 0,
    sum: 0,
    min: 0,
    max: 0,
    ...earlier,
    byStatus: { ...earlier?.byStatus },
  };
  for (const call of calls) addCall(totals, call);
  return totals;
}

/** Nearest-rank percentile, 0 … 100, of values in rising order; 0 of none. */
export function rank(sorted: readonly number[], p: number): number {
  return sorted[Math.max(0, Math.ceil((p / 100) * sorted.length) - 1)] ?? 0;
}

/** Returns the median of values in any order; 0 of none. */
export function median(values: readonly number[]): number {
  return rank(
    values.toSorted((a, b) => a - b),
    50,
  );
}
