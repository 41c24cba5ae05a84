import type {
  HorizontalPodAutoscalerStatus,
  MetricSpec,
} from '../../api/autoscaling/horizontalpodautoscaler/fields.ts';
import type { LabelSelector } from '../../api/meta/ObjectMeta.ts';
import type { MetricCalculation } from '../../api/metrics/ScalingDecision.ts';
import { canonicalQuantity, milliValue } from '../../api/quantity.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { objectSamples, resourceSamples, valueSamples } from './metricsClient.ts';
import type { Samples } from './podMetrics.ts';
import type { Proposal, Workload } from './replicaCalculator.ts';
import {
  replicasByAverage,
  replicasByShare,
  replicasByUtilization,
  replicasByValue,
} from './replicaCalculator.ts';

/** An entry of `status.currentMetrics`. */
export type MetricStatus = NonNullable<HorizontalPodAutoscalerStatus['currentMetrics']>[number];

type Source<K extends keyof MetricSpec> = NonNullable<MetricSpec[K]>;
type MetricTarget = NonNullable<Source<'resource'>['target']>;

/** The result of one metric. */
export interface Measured {
  readonly calculation: MetricCalculation;
  /** Its name in a scaling reason: `cpu resource utilization (percentage of request)`. */
  readonly name: string;
  readonly status: MetricStatus;
}

/** The failure of one metric. */
export interface Unmeasured {
  /** The message of its Event. */
  readonly message: string;
  /** The error in the Event FailedComputeMetricsReplicas. */
  readonly error: string;
}

type Result = Measured | Unmeasured;

/** Returns a short name of a metric: `cpu`, `app/memory`, `queue_length`. */
export function metricName({ resource, containerResource: own, ...other }: MetricSpec): string {
  if (own) return `${own.container}/${own.name}`;
  return resource?.name ?? (other.pods ?? other.object ?? other.external)?.metric?.name ?? '';
}

/** Formats thousandths as a quantity; memory in powers of 1024. Models: buildQuantity */
function quantityOf(milli: number, resource = ''): string {
  const bytes = milli / 1000;
  const binary = resource === 'memory' && bytes % 1024 === 0;
  return canonicalQuantity(binary ? `${bytes / 1024}Ki` : `${milli}m`) ?? '0';
}

function calculationOf(p: Proposal, target: MetricTarget, resource = ''): MetricCalculation {
  const { milli, utilization, ...steps } = p;
  if (utilization !== undefined) {
    return { ...steps, value: `${utilization}%`, target: `${target.averageUtilization}%` };
  }
  const value = quantityOf(milli, resource);
  return { ...steps, value, target: target.averageValue ?? target.value ?? '' };
}

function failed(what: string, message: string, prefix = ''): Unmeasured {
  return { message, error: `failed to get ${what} metric value: ${prefix}${message}` };
}

function measureResource(
  source: Source<'containerResource'>,
  response: ApiResponse,
  w: Workload,
): Result {
  const { name: resource = '', container, target = {} } = source;
  const isRaw = target.averageValue !== undefined;
  const fail = (error: string): Unmeasured =>
    failed(
      container ? `${container} container` : `${resource} resource`,
      `failed to get ${resource} ${isRaw ? 'usage' : 'utilization'}: ${error}`,
    );
  const samples = resourceSamples(response, resource, container);
  if (typeof samples === 'string')
    return fail(`unable to get metrics for resource ${resource}: ${samples}`);
  const p = isRaw
    ? replicasByAverage(w, { samples, resource, container }, milliValue(target.averageValue))
    : replicasByUtilization(w, { samples, resource, container }, target.averageUtilization!);
  if (typeof p === 'string') return fail(p);
  const current = {
    averageValue: quantityOf(p.milli, resource),
    ...(p.utilization !== undefined && { averageUtilization: p.utilization }),
  };
  const kind = container ? 'container resource' : 'resource';
  return {
    calculation: calculationOf(p, target, resource),
    name: isRaw
      ? `${resource} resource`
      : `${resource} ${kind} utilization (percentage of request)`,
    status: container
      ? { type: 'ContainerResource', containerResource: { name: resource, container, current } }
      : { type: 'Resource', resource: { name: resource, current } },
  };
}

function measurePods(
  { metric = {}, target = {} }: Source<'pods'>,
  response: ApiResponse,
  w: Workload,
): Result {
  const samples = valueSamples(response, 'custom', 'pods');
  if (typeof samples === 'string')
    return failed('pods', `unable to get metric ${metric.name}: ${samples}`);
  const values = { samples, resource: '', container: undefined };
  const p = replicasByAverage(w, values, milliValue(target.averageValue));
  if (typeof p === 'string') return failed('pods', p);
  return {
    calculation: calculationOf(p, target),
    name: `pods metric ${metric.name}`,
    status: { type: 'Pods', pods: { metric, current: { averageValue: quantityOf(p.milli) } } },
  };
}

/** Formats a selector as Go prints it, without its expressions. */
function selectorText(selector: LabelSelector | undefined): string {
  if (!selector) return 'nil';
  const labels = Object.entries(selector.matchLabels ?? {}).map(([k, v]) => `${k}: ${v},`);
  return `&LabelSelector{MatchLabels:map[string]string{${labels.sort().join('')}},MatchExpressions:[]LabelSelectorRequirement{},}`;
}

function proposeForTotal(samples: Samples, target: MetricTarget, w: Workload): Proposal | string {
  const total = [...samples.values()].reduce((sum, sample) => sum + sample.milli, 0);
  return target.averageValue === undefined
    ? replicasByValue(w, total, milliValue(target.value))
    : replicasByShare(w, total, milliValue(target.averageValue));
}

/** Measures an Object or External metric. */
function measureTotal(
  spec: MetricSpec,
  response: ApiResponse,
  w: Workload,
  namespace: string,
): Result {
  const { metric = {}, target = {} } = (spec.object ?? spec.external)!;
  const { name = '' } = metric;
  const describedObject = spec.object?.describedObject;
  const isShared = target.averageValue !== undefined;
  const selector = selectorText(metric.selector);
  const samples = describedObject
    ? objectSamples(response, name)
    : valueSamples(response, 'external', name);
  const unable = describedObject
    ? `unable to get metric ${name}: ${describedObject.kind} on ${namespace} ${describedObject.name}/`
    : `unable to get external metric ${namespace}/${name}/${selector}: `;
  const p = typeof samples === 'string' ? unable + samples : proposeForTotal(samples, target, w);
  if (typeof p === 'string') {
    if (describedObject)
      return failed('object', p, isShared ? `failed to get ${name} object metric: ` : '');
    const what = isShared ? `${name} external metric` : `external metric ${name}`;
    return failed(`${name} external`, p, `failed to get ${what}: `);
  }
  const current = { [isShared ? 'averageValue' : 'value']: quantityOf(p.milli) };
  return {
    calculation: calculationOf(p, target),
    name:
      describedObject && !isShared
        ? `${describedObject.kind} metric ${name}`
        : `external metric ${name}(${selector})`,
    status: describedObject
      ? { type: 'Object', object: { describedObject, metric, current } }
      : { type: 'External', external: { metric, current } },
  };
}

/** Evaluates the response for a metric. Models: horizontal.go computeReplicasForMetric */
export function measure(
  spec: MetricSpec,
  response: ApiResponse,
  w: Workload,
  namespace: string,
): Result {
  const resource = spec.resource ?? spec.containerResource;
  if (resource) return measureResource(resource, response, w);
  return spec.pods
    ? measurePods(spec.pods, response, w)
    : measureTotal(spec, response, w, namespace);
}
