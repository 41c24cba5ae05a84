import type { NodeMetrics, PodMetrics } from '../../api/metrics/ResourceMetrics.ts';
import { addQuantities } from '../../api/quantity.ts';
import { partialOf } from '../respond/partialMetadata.ts';

const FORMATS = { Name: 'name', cpu: 'quantity', memory: 'quantity', Window: 'duration' };

/** Returns the Table that `kubectl get podmetrics` and `kubectl get nodemetrics` print. */
export function metricsTable(items: readonly (NodeMetrics | PodMetrics)[]): object {
  const columnDefinitions = Object.entries(FORMATS).map(([name, format]) => ({
    name,
    type: 'string',
    format,
    description: '',
    priority: 0,
  }));
  const rows = items.map((item) => {
    const parts = 'usage' in item ? [item] : item.containers;
    const sum = (resource: string): string =>
      parts.map((part) => part.usage[resource]!).reduce((a, b) => addQuantities(a, b));
    const cells = [item.metadata?.name, sum('cpu'), sum('memory'), item.window];
    return { cells, object: partialOf(item, 'v1') };
  });
  return { kind: 'Table', apiVersion: 'meta.k8s.io/v1', metadata: {}, columnDefinitions, rows };
}
