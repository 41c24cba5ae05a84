import type { MetricSpec } from '../../api/autoscaling/horizontalpodautoscaler/fields.ts';
import { KINDS } from '../../api/kinds.ts';
import type { MetricValue, PodMetrics } from '../../api/metrics/ResourceMetrics.ts';
import { RESOURCE_METRICS } from '../../api/metrics/ResourceMetrics.ts';
import { milliValue } from '../../api/quantity.ts';
import type { ApiRequest, ApiResponse } from '../../api/Request.ts';
import { parseRfc3339 } from '../../sim/rfc3339.ts';
import { SECOND } from '../../sim/time.ts';
import { refusalMessage } from '../common/refusal.ts';
import type { Samples } from './podMetrics.ts';

const segment = (name = ''): string => encodeURIComponent(name);

function customPath({ pods, object }: MetricSpec): string {
  if (pods) return `pods/*/${segment(pods.metric?.name)}`;
  const { kind = '', name } = object?.describedObject ?? {};
  const resource = KINDS.find((k) => k.kind === kind)?.resource ?? segment(kind);
  const described = kind === 'Namespace' ? 'metrics' : `${resource}/${segment(name)}`;
  return `${described}/${segment(object?.metric?.name)}`;
}

/** Returns the request for a metric's values. Models: podautoscaler/metrics/client.go */
export function metricRequest(
  spec: MetricSpec,
  namespace: string,
  labelSelector: string,
): ApiRequest {
  const scope = `namespaces/${namespace}`;
  if (spec.external) {
    const name = segment(spec.external.metric?.name);
    return { method: 'GET', path: `/apis/external.metrics.k8s.io/v1beta1/${scope}/${name}` };
  }
  const path =
    spec.pods || spec.object
      ? `/apis/custom.metrics.k8s.io/v1beta2/${scope}/${customPath(spec)}`
      : `${RESOURCE_METRICS}/${scope}/pods`;
  return { method: 'GET', path, query: spec.object ? {} : { labelSelector } };
}

function errorOf(response: ApiResponse, api: string, resource: string): string {
  if (response.code === 503) return `${refusalMessage(response)} (get ${resource}.metrics.k8s.io)`;
  if (response.code !== 404 || typeof response.body !== 'string') return refusalMessage(response);
  return api === 'custom'
    ? 'no custom metrics API (custom.metrics.k8s.io) registered'
    : `the server could not find the requested resource (get ${resource}.metrics.k8s.io)`;
}

function itemsOf(
  response: ApiResponse,
  api: string,
  resource: string,
): readonly unknown[] | string {
  if (response.code !== 200) {
    return `unable to fetch metrics from ${api} metrics API: ${errorOf(response, api, resource)}`;
  }
  const { items } = response.body as { readonly items: readonly unknown[] };
  return items.length === 0 ? `no metrics returned from ${api} metrics API` : items;
}

/** Returns the usage of a resource by Pod, or an error. */
export function resourceSamples(
  response: ApiResponse,
  resource: string,
  container: string | undefined,
): Samples | string {
  const items = itemsOf(response, 'resource', 'pods') as readonly PodMetrics[] | string;
  if (typeof items === 'string') return items;
  const entries = items.flatMap(({ metadata, containers, timestamp, window }) => {
    const measured = containers.filter((c) => container === undefined || c.name === container);
    if (measured.length === 0 || !measured.every((c) => Object.hasOwn(c.usage, resource)))
      return [];
    const milli = measured.reduce((sum, c) => sum + milliValue(c.usage[resource]), 0);
    const since = parseRfc3339(timestamp)! - Number.parseFloat(window) * SECOND;
    return [[metadata?.name ?? '', { milli, since }] as const];
  });
  return new Map(entries);
}

/** Returns the values of a custom or external metric by object, or an error. */
export function valueSamples(
  response: ApiResponse,
  api: string,
  resource: string,
): Samples | string {
  const items = itemsOf(response, api, `${resource}.${api}`) as readonly MetricValue[] | string;
  if (typeof items === 'string') return items;
  return new Map(
    items.map((v, i) => [
      v.describedObject?.name ?? `${i}`,
      { milli: milliValue(v.value), since: 0 },
    ]),
  );
}

/** Returns the one value of an Object metric, or an error. */
export function objectSamples(response: ApiResponse, resource: string): Samples | string {
  const count = response.code === 200 ? (response.body as { items: unknown[] }).items.length : 1;
  if (count === 1) return valueSamples(response, 'custom', resource);
  return `unable to fetch metrics from custom metrics API: the custom metrics API server returned ${count} results when we asked for exactly one`;
}
