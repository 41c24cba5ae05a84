import type {
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  MetricValueStatus,
} from '../../../engine/api/autoscaling/horizontalpodautoscaler/fields.ts';
import type { AppGauge } from '../../../protocol/application.ts';
import { named } from '../../read/Workload.ts';
import { milliValue } from '../../../engine/api/quantity.ts';

type Reading = Pick<AppGauge, 'metric' | 'current' | 'target' | 'ratio'>;

const NO_READING: Reading = { metric: '', current: '', target: '', ratio: undefined };

function textOf(v: MetricValueStatus | undefined): string {
  if (v?.averageUtilization !== undefined) return `${v.averageUtilization}%`;
  return v?.averageValue ?? v?.value ?? '';
}

function amountOf(text: string): number {
  return text.endsWith('%') ? Number.parseInt(text, 10) : milliValue(text);
}

function readingOf(m: MetricSpec, now: MetricStatus | undefined): Reading {
  const resource = m.resource ?? m.containerResource;
  const other = m.pods ?? m.object ?? m.external;
  const name = resource?.name ?? other?.metric?.name ?? '';
  const wanted = (resource ?? other)?.target;
  const value = (
    now?.resource ??
    now?.containerResource ??
    now?.pods ??
    now?.object ??
    now?.external
  )?.current;
  const target = textOf(wanted);
  const isShare = wanted?.averageUtilization !== undefined;
  const current = isShare ? textOf(value) : (value?.averageValue ?? value?.value ?? '');
  const ratio = current === '' ? undefined : amountOf(current) / amountOf(target);
  return { metric: name === 'cpu' ? 'CPU' : name, current, target, ratio };
}

/** Returns an autoscaler with the metric that is furthest above its target. */
export function gaugeOf(hpa: HorizontalPodAutoscaler): AppGauge {
  const { minReplicas: min = 1, maxReplicas: max = min, metrics = [] } = hpa.spec ?? {};
  const [leading = NO_READING] = metrics
    .map((m, i) => readingOf(m, hpa.status?.currentMetrics?.[i]))
    .sort((a, b) => (b.ratio ?? -1) - (a.ratio ?? -1));
  return {
    ...named({ kind: 'HorizontalPodAutoscaler', metadata: hpa.metadata ?? {} }),
    min,
    max,
    ...leading,
  };
}
