import { useTranslation } from 'react-i18next';
import { formatCpu } from '../../../base/kit/formatUsage.ts';
import type { Lane } from '../../../base/kit/TimeLanes.tsx';
import { TimeLanes } from '../../../base/kit/TimeLanes.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useSampleTick } from '../../../base/stores/useSampleTick.ts';
import './replicaLanes.css';

/** The load on a Service (`default/web`) above the replicas and the CPU of its Pods, on one time axis. */
export function ReplicaLanes({ service }: { service: string }) {
  const { t } = useTranslation('usage');
  const { value } = useAsked({ ask: 'loadHistory', key: service }, useSampleTick());
  if (!value) return null;
  const { values, ...marks } = value.cpu;
  const calls = { format: String, tone: 'data', intervals: true } as const;
  const lanes: readonly Lane[] = [
    { ...calls, name: t('rate'), values: value.rate },
    { ...calls, name: t('errors'), values: value.errors, tone: 'fail' },
    { name: t('replicas'), values: value.replicas, format: String, tone: 'ok', stepped: true },
    { name: t('cpuPerPod'), values, format: formatCpu, marks, floor: 10 },
  ];
  return (
    <section className="replica-lanes" aria-label={t('overTime')}>
      <TimeLanes times={value.times} lanes={lanes} />
    </section>
  );
}
