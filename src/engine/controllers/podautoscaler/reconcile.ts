import type {
  HorizontalPodAutoscaler,
  MetricSpec,
} from '../../api/autoscaling/horizontalpodautoscaler/fields.ts';
import { hasScaleToZeroGate } from '../../api/autoscaling/horizontalpodautoscaler/scaleToZero.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { ScalingDecision } from '../../api/metrics/ScalingDecision.ts';
import { milliValue } from '../../api/quantity.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { Measured, MetricStatus } from './metricTargets.ts';
import { measure, metricName } from './metricTargets.ts';
import type { Past } from './normalize.ts';
import {
  heldUntil,
  stabilized,
  stabilizedBy,
  withinBehavior,
  withinRules,
  withRecommendation,
  withScaleEvent,
} from './normalize.ts';
import { withCondition, withFigures } from './status.ts';

/** The default by which the ratio of usage to target may differ from 1 without a change. */
const TOLERANCE = 0.1;

/** The scale subresource of an autoscaler's target. */
export interface Scale extends KubeObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number; readonly selector?: string };
}

/** The data that a sync has fetched. */
export interface Fetched {
  readonly hpa: HorizontalPodAutoscaler;
  readonly scale: Scale;
  /** One for each of `neededMetrics`. */
  readonly responses: readonly ApiResponse[];
}

interface Input extends Fetched {
  readonly pods: readonly Pod[];
  /** Names of the autoscalers that select some of these Pods. */
  readonly autoscalers: readonly string[];
  readonly past: Past | undefined;
  readonly now: number;
}

/** The result of a sync. The target has to be scaled when the decision's counts differ. */
export interface Outcome {
  readonly hpa: HorizontalPodAutoscaler;
  readonly decision: ScalingDecision;
  readonly past: Past;
  readonly metrics: readonly MetricStatus[];
  readonly warnings: readonly (readonly [reason: string, message: string])[];
  /** The reason in the Event of a rescale. */
  readonly reason: string;
}

/** Returns the reason for which no metric is read. */
function rangeLimit(hpa: HorizontalPodAutoscaler, current: number): string | undefined {
  const { minReplicas = 1, maxReplicas = 1 } = hpa.spec ?? {};
  if (current === 0) {
    const isOwn = hpa.status?.conditions?.some(
      (c) => c.type === 'ScaledToZero' && c.status === 'True',
    );
    return isOwn && hasScaleToZeroGate(hpa) ? undefined : 'ScalingDisabled';
  }
  if (current > maxReplicas) return 'TooManyReplicas';
  return current < minReplicas ? 'TooFewReplicas' : undefined;
}

/** Returns the metrics that a sync has to fetch. */
export function neededMetrics({ hpa, scale }: Fetched): readonly MetricSpec[] {
  const isSkipped = rangeLimit(hpa, scale.spec?.replicas ?? 0) ?? !scale.status?.selector;
  return isSkipped ? [] : (hpa.spec?.metrics ?? []);
}

/** Models: tolerancesForHpa */
function tolerancesOf({ spec }: HorizontalPodAutoscaler): ScalingDecision['tolerances'] {
  const { scaleUp, scaleDown } = spec?.behavior ?? {};
  const of = (q: string | undefined): number =>
    q === undefined ? TOLERANCE : milliValue(q) / 1000;
  return { up: of(scaleUp?.tolerance), down: of(scaleDown?.tolerance) };
}

function noted(o: Outcome, reason: string, detail = ''): Outcome {
  return { ...o, hpa: withCondition(o.hpa, reason, o.decision.at, detail) };
}

function decided(o: Outcome, steps: Partial<ScalingDecision>): Outcome {
  return { ...o, decision: { ...o.decision, ...steps } };
}

function warned(o: Outcome, reason: string, message: string): Outcome {
  return { ...o, warnings: [...o.warnings, [reason, message]] };
}

function aborted(o: Outcome, error: string): Outcome {
  return decided(warned(o, 'FailedComputeMetricsReplicas', error), { error });
}

/** Models: normalizeDesiredReplicas, normalizeDesiredReplicasWithBehaviors */
function normalized(o: Outcome, proposed: number): Outcome {
  const { behavior, minReplicas: min = 1, maxReplicas: max = 1 } = o.hpa.spec ?? {};
  const { current, at: now } = o.decision;
  const proposal = { current, desired: proposed, min, max, now };
  const stable = behavior ? stabilizedBy(behavior, o.past, proposal) : stabilized(o.past, proposal);
  const steady = { ...proposal, desired: stable };
  const { replicas, limit } = behavior
    ? withinBehavior(behavior, o.past, steady)
    : withinRules(steady);
  const held = stable < proposed ? 'ScaleUpStabilized' : 'ScaleDownStabilized';
  const next = noted(
    noted(o, stable === proposed ? 'ReadyForNewScale' : held),
    limit ?? 'DesiredWithinRange',
  );
  return decided(
    { ...next, past: withRecommendation(o.past, behavior, proposal) },
    {
      proposed,
      stabilized: stable,
      desired: current === 0 ? Math.max(min, replicas) : replicas,
      ...(stable !== proposed && { heldUntil: heldUntil(behavior, o.past, stable, proposed) }),
      ...(limit && { limit }),
    },
  );
}

/** Models: computeReplicasForMetrics */
function byMetrics(begun: Outcome, { hpa, scale, responses, pods, now }: Input): Outcome {
  const { current, tolerances } = begun.decision;
  const workload = { pods, current, observed: scale.status?.replicas ?? 0, tolerances, now };
  const results = (hpa.spec?.metrics ?? []).map((spec, i) => ({
    label: metricName(spec),
    reason: `FailedGet${spec.type}Metric`,
    ...measure(spec, responses[i]!, workload, hpa.metadata?.namespace ?? ''),
  }));
  const failures = results.filter((r) => 'error' in r);
  const o = decided(
    {
      ...begun,
      metrics: results.map((r) => ('status' in r ? r.status : { type: '' })),
      warnings: failures.map((f) => [f.reason, f.message]),
    },
    {
      metrics: results.map((r) => ({
        name: r.label,
        result: 'error' in r ? r.message : r.calculation,
      })),
    },
  );
  let best: Measured | undefined;
  for (const r of results.filter((result) => 'status' in result)) {
    if (!best?.calculation.replicas || r.calculation.replicas > best.calculation.replicas) best = r;
  }
  const proposed = best?.calculation.replicas ?? 0;
  const [first] = failures;
  if (first && (!best || proposed < current)) {
    const counts = `${failures.length} invalid out of ${results.length}`;
    const error = `invalid metrics (${counts}), first error is: ${first.error}`;
    return aborted(noted(o, first.reason, first.message), error);
  }
  const lower = proposed < current ? 'All metrics below target' : '';
  const reason = proposed > current ? `${best?.name} above target` : lower;
  return normalized({ ...noted(o, 'ValidMetricFound', best?.name), reason }, proposed);
}

/** Computes the replica count of a target. Models: reconcileAutoscaler, validateAndParseSelector */
export function reconcile(input: Input): Outcome {
  const { hpa, scale, autoscalers, now: at } = input;
  const current = scale.spec?.replicas ?? 0;
  const o: Outcome = {
    hpa: withCondition(hpa, 'SucceededGetScale', at),
    decision: { at, current, desired: current, metrics: [], tolerances: tolerancesOf(hpa) },
    past: input.past ?? { recommendations: [{ replicas: current, at }], ups: [], downs: [] },
    metrics: [],
    warnings: [],
    reason: '',
  };
  const limit = rangeLimit(hpa, current);
  if (limit === 'ScalingDisabled') return decided(noted(o, limit), { limit });
  if (limit) {
    const { minReplicas: min = 1, maxReplicas: max = 1 } = hpa.spec ?? {};
    const bound = current > max ? 'above Spec.MaxReplicas' : 'below Spec.MinReplicas';
    const reason = `Current number of replicas ${bound}`;
    return decided({ ...o, reason }, { limit, desired: current > max ? max : min });
  }
  if (!scale.status?.selector) {
    const error = 'selector is required';
    return aborted(warned(noted(o, 'InvalidSelector'), 'SelectorRequired', error), error);
  }
  if (autoscalers.length < 2) return byMetrics(o, input);
  const names = autoscalers.map((name) => `${hpa.metadata?.namespace}/${name}`).join(' ');
  const error = `pods by selector ${scale.status.selector} are controlled by multiple HPAs: [${names}]`;
  return aborted(warned(noted(o, 'AmbiguousSelector', error), 'AmbiguousSelector', error), error);
}

/** Returns the outcome after the update of the target's scale, which may have failed. */
export function rescaled(o: Outcome, error: string | undefined): Outcome {
  const { current, desired, at } = o.decision;
  if (error !== undefined) {
    return decided(noted(o, 'FailedUpdateScale', error), { error, desired: current });
  }
  const past = withScaleEvent(o.past, o.hpa.spec?.behavior, desired - current, at);
  const next = { ...noted(o, 'SucceededRescale', String(desired)), past };
  if (!hasScaleToZeroGate(o.hpa)) return next;
  return noted(next, desired === 0 ? 'ScaledToZero' : 'NotScaledToZero');
}

/** Returns the autoscaler with the status that a sync writes. */
export function withStatus({ hpa, metrics, decision }: Outcome): HorizontalPodAutoscaler {
  const { current, desired, error, at } = decision;
  const shown = error === undefined ? desired : (hpa.status?.desiredReplicas ?? 0);
  return withFigures(hpa, current, shown, {
    metrics,
    scaledAt: desired === current ? undefined : at,
  });
}
