import { useTranslation } from 'react-i18next';
import type { UsageSeries } from '../../../protocol/usage.ts';
import { formatCpu, formatMemory } from '../../base/kit/formatUsage.ts';
import type { Lane } from '../../base/kit/TimeLanes.tsx';
import { TimeLanes } from '../../base/kit/TimeLanes.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { useSampleTick } from '../../base/stores/useSampleTick.ts';
import './scaling.css';

/** The recent CPU and memory of a node or of a Pod's containers. `of` is the object's key. */
export function UsageSection({ of }: { of: string }) {
  const { t } = useTranslation('usage');
  const { value } = useAsked({ ask: 'usageHistory', key: of }, useSampleTick());
  if (!value) return null;
  const isNode = of.startsWith('Node/');
  const lanes = value.parts.flatMap(({ name, cpu, memory }): readonly Lane[] => {
    const lane = (label: string, { values, request, limit }: UsageSeries) => ({
      name: value.parts.length > 1 ? `${name} · ${label}` : label,
      values,
      marks: isNode ? { [t('total')]: limit } : { request, limit },
    });
    return [
      { ...lane('CPU', cpu), format: formatCpu, floor: cpu.limit || 100 },
      {
        ...lane(t('memory'), memory),
        format: formatMemory,
        floor: memory.limit || 16 * 1024 * 1024,
      },
    ];
  });
  const isFull = value.parts.some(
    ({ cpu }) => cpu.limit > 0 && cpu.values.at(-1)! >= 0.97 * cpu.limit,
  );
  return (
    <section aria-label={t('usage')} className="usage">
      <h3>{t('usage')}</h3>
      <TimeLanes times={value.times} lanes={lanes} />
      {isFull && <p className="held warning-note">{t(isNode ? 'saturated' : 'throttled')}</p>}
      <p className="dim">{t('assumed')}</p>
    </section>
  );
}
