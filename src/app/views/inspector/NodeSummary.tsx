import { useTranslation } from 'react-i18next';
import { proxyOn } from '../../base/stores/runningModes.ts';
import { quantityValue } from '../../../engine/api/quantity.ts';
import type { NodeRow } from '../../../protocol/rows.ts';
import { formatMemory } from '../../base/kit/formatUsage.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { Facts } from '../../base/kit/Facts.tsx';
import type { Loose } from './looseObject.ts';
import { Chips } from './summary/Part.tsx';

const IN_BYTES = new Set(['memory', 'ephemeral-storage']);

/** A node's addresses, size and taints. */
export function NodeSummary({ row, object }: { row: NodeRow; object: Loose | undefined }) {
  const { t } = useTranslation('inspector');
  const proxy = useCluster((s) => proxyOn(s, row.name));
  const mode = proxy ? `${proxy.detail} ${proxy.scheduler ?? ''}`.trim() : '–';
  const { allocatable = {}, nodeInfo = {} } = object?.status ?? {};
  return (
    <>
      {!row.powered && row.status === 'Ready' && <p className="prose">{t('stillReady')}</p>}
      <Facts
        facts={[
          [t('address'), row.ip, 'mono'],
          ['podCIDR', row.podCIDR || '–', 'mono'],
          [t('zone'), row.zone || '–', 'name'],
          ['kubelet', nodeInfo['kubeletVersion'] ?? '–'],
          ...(can('seeInside') ? ([[proxy?.binary ?? 'kube-proxy', mode]] as const) : []),
        ]}
      />
      <h3>{t('allocatable')}</h3>
      <Facts
        facts={Object.entries(allocatable).map(
          ([k, v]) => [k, IN_BYTES.has(k) ? formatMemory(quantityValue(v)) : v] as const,
        )}
      />
      {row.taints.length > 0 && (
        <>
          <h3>{t('taints')}</h3>
          <Chips words={row.taints} />
        </>
      )}
    </>
  );
}
