import { useTranslation } from 'react-i18next';
import type { ObjectRow } from '../../../../protocol/rows.ts';
import { duration } from '../../../base/kit/clock.ts';
import { formatCpu } from '../../../base/kit/formatUsage.ts';
import type { Lane } from '../../../base/kit/TimeLanes.tsx';
import { TimeLanes } from '../../../base/kit/TimeLanes.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useSampleTick } from '../../../base/stores/useSampleTick.ts';
import { MODE_LINES } from '../modeLines.ts';
import './loadChart.css';

/** The load on a Service above the replicas and the CPU of its Pods, on one time axis. */
export function LoadChart({ service }: { service: ObjectRow }) {
  const { t } = useTranslation('usage');
  const { value } = useAsked(
    { ask: 'loadHistory', key: `${service.namespace}/${service.name}` },
    useSampleTick(),
  );
  if (!value) return null;
  const { values, ...marks } = value.cpu;
  const calls = { format: String, tone: 'data', intervals: true } as const;
  const lanes: readonly Lane[] = [
    { ...calls, name: t('rate'), values: value.rate },
    { ...calls, name: t('latency'), values: value.latencyUs, format: duration, floor: 1000 },
    { ...calls, name: t('errors'), values: value.errors, tone: 'fail' },
    { name: t('replicas'), values: value.replicas, format: String, tone: 'ok', stepped: true },
    { name: t('cpuPerPod'), values, format: formatCpu, marks, floor: 10 },
  ];
  const bands = value.modes.map(({ since, mode }) => ({
    since,
    name: mode,
    colour: MODE_LINES[mode.split(' ')[0] as keyof typeof MODE_LINES].colour,
  }));
  return (
    <section className="load-chart" aria-label={t('overTime')}>
      <TimeLanes times={value.times} lanes={lanes} bands={bands} />
    </section>
  );
}
