import type { ObjectRow } from '../../../protocol/rows.ts';
import { PackageOpen } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { openSubview } from '../application/openSubview.ts';
import { HiddenNote } from '../../base/kit/HiddenNote.tsx';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { can, useCan } from '../../base/stores/permissions.ts';
import { Conditions } from './Conditions.tsx';
import { Facts } from '../../base/kit/Facts.tsx';
import { kindFacts } from './kindFacts.ts';
import { NodeSummary } from './NodeSummary.tsx';
import { PodSummary } from './PodSummary.tsx';
import { Related } from './Related.tsx';
import type { Loose } from './looseObject.ts';
import { LeadingSummary } from './summary/LeadingSummary.tsx';
import { Chips } from './summary/Part.tsx';
import type { Selected } from './useSelected.ts';
import { ScalingSection } from './ScalingSection.tsx';
import { PodLanes } from './PodLanes.tsx';
import { NodeUsage, PodUsage } from './usageSections.tsx';
import { OverTimeLink } from '../../base/screen/OverTimeLink.tsx';

const BY_SELECTOR = ['selects', 'selectedBy'] as const;
const STORAGE_KINDS = new Set(['PersistentVolumeClaim', 'PersistentVolume', 'StorageClass']);
const HAS_PODS =
  /^(?:Node|Deployment|StatefulSet|DaemonSet|ReplicaSet|Job|CronJob|HorizontalPodAutoscaler)\//;

/** The first tab: what matters most of a kind, its relations, labels and conditions. */
export function ObjectSummary({
  selected,
  object,
}: {
  selected: Exclude<Selected, { type: 'component' }>;
  object: unknown;
}) {
  const { t } = useTranslation('inspector');
  const o = object as Loose | undefined;
  const labels = Object.entries(o?.metadata?.labels ?? {});
  // A Service's own summary lists its Pods.
  const isService = selected.key.startsWith('Service/');
  if (!useCan('seeCauses')) {
    return (
      <>
        <HiddenNote about="details" />
        <Related of={selected.key} version={selected.row} />
      </>
    );
  }
  return (
    <>
      {selected.type === 'pod' && <PodSummary row={selected.row} object={o} />}
      {selected.type === 'node' && <NodeSummary row={selected.row} object={o} />}
      {selected.type === 'object' && <KindSummary row={selected.row} object={object} />}
      {selected.type === 'node' && can('seeInside') && <NodeUsage of={selected.key} />}
      {selected.type === 'pod' && can('seeInside') && <PodUsage of={selected.key} />}
      {selected.type === 'pod' && <PodLanes row={selected.row} object={object} />}
      {HAS_PODS.test(selected.key) && (
        <p>
          <OverTimeLink subject={selected.key} />
        </p>
      )}
      <Related of={selected.key} version={selected.row} without={isService ? BY_SELECTOR : []} />
      {labels.length > 0 && (
        <section aria-label={t('labels')}>
          <h3>{t(selected.type === 'object' ? 'labels.own' : 'labels')}</h3>
          <Chips words={labels.map(([k, v]) => `${k}=${v}`)} />
        </section>
      )}
      <Conditions conditions={o?.status?.conditions ?? []} />
    </>
  );
}

function KindSummary({ row, object }: { row: ObjectRow; object: unknown }) {
  const { t } = useTranslation('inspector');
  const facts = kindFacts(row.kind, object);
  return (
    <>
      {STORAGE_KINDS.has(row.kind) && (
        <p>
          <Button
            icon={PackageOpen}
            data-id="action/storage/open"
            onClick={() => openSubview('storage', keyOfRow(row.kind, row))}
          >
            {t('openPod')}
          </Button>
        </p>
      )}
      <LeadingSummary of={keyOfRow(row.kind, row)} />
      {row.kind === 'HorizontalPodAutoscaler' && can('seeInside') && (
        <ScalingSection of={`${row.namespace}/${row.name}`} />
      )}
      {row.wanted + row.ready > 0 && (
        <Facts
          facts={[
            [t('wanted'), row.wanted],
            [t('current'), row.current],
            [t('readyCount'), row.ready],
          ]}
        />
      )}
      {facts.length > 0 && <Facts facts={facts} />}
    </>
  );
}
