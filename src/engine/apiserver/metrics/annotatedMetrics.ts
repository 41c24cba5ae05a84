import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { canonicalQuantity } from '../../api/quantity.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import { param } from '../query.ts';
import type { ApiCall, ApiResponse } from '../../api/Request.ts';
import { infoOf } from '../RequestContext.ts';
import { parseLabelSelector } from '../../api/helpers/parseLabelSelector.ts';
import { matches } from '../../api/helpers/Requirement.ts';
import { failure } from '../status.ts';
import type { Environment } from '../Task.ts';

function valueOf(object: KubeObject | undefined, metric: string): string | undefined {
  const text = object?.metadata?.annotations?.[`metrics.kubarium/${metric}`];
  return text === undefined ? undefined : canonicalQuantity(text);
}

/**
 * Serves custom and external metrics in place of an adapter. A value is the annotation
 * `metrics.kubarium/NAME` of the described object, or of the namespace for an external metric.
 */
export function annotatedMetrics(call: ApiCall, env: Environment): ApiResponse {
  const { apiVersion, group, namespace, resource, name, subresource } = infoOf(call);
  const timestamp = rfc3339(env.now);
  const list = (kind: string, metric: string, items: readonly object[]): ApiResponse =>
    items.length === 0
      ? failure(404, 'NotFound', `the server could not find the metric ${metric}`)
      : { code: 200, body: { kind, apiVersion, metadata: {}, items } };
  if (group.startsWith('external.')) {
    const value = valueOf(env.get('namespaces', '', namespace), resource);
    const items = value ? [{ metricName: resource, metricLabels: {}, timestamp, value }] : [];
    return list('ExternalMetricValueList', resource, items);
  }
  const selector = parseLabelSelector(param(call.request, 'labelSelector'));
  const isSelected = ({ metadata }: KubeObject): boolean =>
    name === '*' ? matches(selector, metadata?.labels ?? {}) : metadata?.name === name;
  const [metric, objects] =
    resource === 'metrics'
      ? [name, [env.get('namespaces', '', namespace)]]
      : [subresource, env.list(resource.split('.')[0]!, namespace).filter(isSelected)];
  const items = objects.flatMap((object) => {
    const value = valueOf(object, metric);
    const describedObject = { kind: object?.kind, namespace, name: object?.metadata?.name };
    return value ? [{ describedObject, metric: { name: metric }, timestamp, value }] : [];
  });
  return list('MetricValueList', metric, items);
}
