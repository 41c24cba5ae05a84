import type { KubeEvent } from '../../engine/api/core/event/fields.ts';
import type { KubeEventRow } from '../../protocol/rows.ts';

/** How events.k8s.io counts repetitions. */
interface Series {
  readonly count?: number;
  readonly lastObservedTime?: string;
}

/** Returns the container's name in an Event's `involvedObject.fieldPath`, such as `spec.containers{web}`; '' if it has none. */
export function containerIn(fieldPath: string): string {
  return /\{(.*)\}/.exec(fieldPath)?.[1] ?? '';
}

/** Returns the page's row for an Event, under its etcd key. */
export function eventRow(key: string, e: KubeEvent): KubeEventRow {
  const { kind, namespace, name, fieldPath = '' } = e.involvedObject ?? {};
  const container = containerIn(fieldPath);
  const series = e.series as Series | undefined;
  return {
    key,
    about: namespace ? `${kind}/${namespace}/${name}` : `${kind}/${name}`,
    type: e.type ?? '',
    reason: e.reason ?? '',
    message: e.message ?? '',
    count: series?.count ?? e.count ?? 1,
    last: series?.lastObservedTime ?? e.lastTimestamp ?? e.eventTime ?? '',
    ...(container && { container }),
    source: e.source?.component || e.reportingComponent || '',
  };
}
