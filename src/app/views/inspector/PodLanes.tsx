import { useTranslation } from 'react-i18next';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import { POD_LANES } from '../../../protocol/timeSettings.ts';
import { can } from '../../base/stores/permissions.ts';
import { PodTimeLink } from './PodTimeLink.tsx';
import './scaling.css';

function hasLane({ spec }: Pod, lane: (typeof POD_LANES)[number]): boolean {
  if (!can('seeInside')) return lane === 'container';
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  if (lane === 'startup' || lane === 'readiness' || lane === 'liveness')
    return containers.some((container) => container[`${lane}Probe`]);
  if (lane !== 'config') return true;
  return (
    containers.some(
      ({ env, envFrom }) =>
        envFrom ??
        env?.some(({ valueFrom }) => valueFrom?.configMapKeyRef ?? valueFrom?.secretKeyRef),
    ) || (spec?.volumes ?? []).some(({ configMap, secret }) => configMap ?? secret)
  );
}

/** Links to each lane that a Pod can have in Over time. */
export function PodLanes({ row, object }: { readonly row: PodRow; readonly object: unknown }) {
  const { t } = useTranslation('usage');
  return (
    <section aria-label={t('lanes')}>
      <h3>{t('lanes')}</h3>
      <p className="pod-lanes flex-wrap">
        {POD_LANES.filter((lane) => hasLane((object ?? {}) as Pod, lane)).map((lane) => (
          <PodTimeLink key={lane} pod={row} lane={lane}>
            {t(`lane.${lane}`)}
          </PodTimeLink>
        ))}
      </p>
    </section>
  );
}
