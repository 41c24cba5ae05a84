import type { Pod } from '../../api/core/pod/fields.ts';
import type { MetricCalculation, ScalingDecision } from '../../api/metrics/ScalingDecision.ts';
import type { SimTime } from '../../sim/time.ts';
import { podConditionOf } from '../common/podCondition.ts';
import type { Samples } from './podMetrics.ts';
import { groupPods, requestsOf } from './podMetrics.ts';

/** The scaled workload. */
export interface Workload {
  readonly pods: readonly Pod[];
  /** Replicas in the spec and in the status of its Scale. */
  readonly current: number;
  readonly observed: number;
  readonly tolerances: ScalingDecision['tolerances'];
  readonly now: SimTime;
}

/** The values of a metric by Pod. */
export interface PodSamples {
  readonly samples: Samples;
  /** '' for a custom metric. */
  readonly resource: string;
  /** Is undefined when the whole Pod is measured. */
  readonly container: string | undefined;
}

interface Ratio {
  readonly ratio: number;
  /** The metric's value or its mean, in thousandths. */
  readonly milli: number;
  /** Percent of the request; only for a utilization target. */
  readonly utilization?: number;
}

/** A metric's current value and proposed replica count. */
export type Proposal = Ratio & Omit<MetricCalculation, 'value' | 'target'>;

type Values = ReadonlyMap<string, number>;

interface Target {
  ratioOf(values: Values): Ratio | string;
  /** Returns the assumed value of a Pod without metrics during a scale-down. */
  fallback(pod: string): number;
}

const NO_PODS = 'no pods returned by selector while calculating replica count';
const ALL_COUNTED = { unready: 0, missing: 0 };

function isTolerated({ tolerances }: Workload, ratio: number): boolean {
  return 1 - tolerances.down <= ratio && ratio <= 1 + tolerances.up;
}

/**
 * Computes replicas from the ratio of usage to target. Pods without metrics count against the
 * change, so that it is never too large.
 * Models: replica_calculator.go GetResourceReplicas, calcPlainMetricReplicas
 */
function calculate(w: Workload, m: PodSamples, target: Target | string): Proposal | string {
  if (w.pods.length === 0) return NO_PODS;
  const { ready, unready, missing, ignored } = groupPods(w.pods, m.samples, m.resource, w.now);
  const values = new Map([...m.samples].map(([name, sample]) => [name, sample.milli]));
  for (const name of [...ignored, ...unready]) values.delete(name);
  if (values.size === 0) return 'did not receive metrics for targeted pods (pods might be unready)';
  if (typeof target === 'string') return target;
  const first = target.ratioOf(values);
  if (typeof first === 'string') return first;
  const { ratio } = first;
  const counts = { pods: ready, unready: unready.size, missing: missing.size };
  const measured = { ...first, ...counts, replicas: w.current };
  const upWithUnready = unready.size > 0 && ratio > 1;
  if (!upWithUnready && missing.size === 0) {
    if (isTolerated(w, ratio)) return { ...measured, kept: 'tolerance' };
    return { ...measured, replicas: Math.ceil(ratio * ready) };
  }
  if (ratio !== 1) for (const p of missing) values.set(p, ratio < 1 ? target.fallback(p) : 0);
  if (upWithUnready) for (const p of unready) values.set(p, 0);
  const again = target.ratioOf(values);
  if (typeof again === 'string') return again;
  const adjusted = { ...measured, adjustedRatio: again.ratio, pods: values.size };
  if (isTolerated(w, again.ratio)) return { ...adjusted, kept: 'tolerance' };
  const replicas = Math.ceil(again.ratio * values.size);
  const isReversed =
    again.ratio < 1 ? ratio > 1 || replicas > w.current : ratio < 1 || replicas < w.current;
  return isReversed ? { ...adjusted, kept: 'reversed' } : { ...adjusted, replicas };
}

/** Computes replicas for a target in percent of the request. Models: GetResourceUtilizationRatio */
export function replicasByUtilization(
  w: Workload,
  m: PodSamples,
  percent: number,
): Proposal | string {
  const requests = requestsOf(w.pods, m.resource, m.container);
  if (typeof requests === 'string') return calculate(w, m, requests);
  return calculate(w, m, {
    ratioOf(values) {
      const known = [...values].filter(([name]) => requests.has(name));
      const used = known.reduce((sum, [, milli]) => sum + milli, 0);
      const requested = known.reduce((sum, [name]) => sum + requests.get(name)!, 0);
      if (requested === 0) return 'no metrics returned matched known pods';
      const utilization = Math.floor((used * 100) / requested);
      return { ratio: utilization / percent, milli: Math.floor(used / known.length), utilization };
    },
    fallback: (pod) => Math.floor((requests.get(pod)! * Math.max(100, percent)) / 100),
  });
}

/** Computes replicas for a target in thousandths per Pod. Models: GetMetricUsageRatio */
export function replicasByAverage(w: Workload, m: PodSamples, target: number): Proposal | string {
  return calculate(w, m, {
    ratioOf(values) {
      const milli = Math.floor([...values.values()].reduce((a, b) => a + b) / values.size);
      return { ratio: milli / target, milli };
    },
    fallback: () => target,
  });
}

/** Computes replicas for one value with a target. Models: getUsageRatioReplicaCount */
export function replicasByValue(w: Workload, milli: number, target: number): Proposal | string {
  const ratio = milli / target;
  const ready = w.pods.filter(
    (pod) => pod.status?.phase === 'Running' && podConditionOf(pod, 'Ready')?.status === 'True',
  );
  const pods = w.current === 0 ? 1 : ready.length;
  const proposal = { ...ALL_COUNTED, milli, ratio, pods, replicas: Math.ceil(ratio * pods) };
  if (w.current === 0) return proposal;
  if (isTolerated(w, ratio)) return { ...proposal, kept: 'tolerance', replicas: w.current };
  return w.pods.length === 0 ? `unable to calculate ready pods: ${NO_PODS}` : proposal;
}

/** Computes replicas for one value that the Pods share. Models: GetExternalPerPodMetricReplicas */
export function replicasByShare(w: Workload, total: number, target: number): Proposal {
  // Upstream divides by zero here when no replica exists; the proposal is the same.
  const pods = Math.max(1, w.observed);
  const ratio = total / (target * pods);
  const measured = { ...ALL_COUNTED, milli: Math.ceil(total / pods), ratio, pods };
  return w.observed > 0 && isTolerated(w, ratio)
    ? { ...measured, kept: 'tolerance', replicas: w.observed }
    : { ...measured, replicas: Math.ceil(total / target) };
}
