import { useTranslation } from 'react-i18next';
import { servesServices } from '../../../engine/api/Dataplane.ts';
import type { ComponentRow } from '../../../protocol/rows.ts';
import { Button } from '../../base/kit/Button.tsx';
import { useCan } from '../../base/stores/permissions.ts';
import { showLeg } from '../../base/stores/trafficTab.ts';
import { Facts } from '../../base/kit/Facts.tsx';
import { SchedulerQueue } from './scheduler/SchedulerQueue.tsx';
import { SchedulerSettings } from './scheduler/SchedulerSettings.tsx';

/** Renders a component's settings and its current figures. */
export function ComponentSummary({ row }: { row: ComponentRow }) {
  const { t } = useTranslation('inspector');
  const showsCauses = useCan('seeCauses');
  const { raft } = row;
  return (
    <>
      {row.binary === 'kube-scheduler' && (
        <>
          <SchedulerSettings />
          {showsCauses && <SchedulerQueue />}
        </>
      )}
      {servesServices(row.binary) && showsCauses && (
        <Button look="primary" data-id="button/open-traffic" onClick={() => showLeg('service')}>
          {t('canvas:menu.traffic')}
        </Button>
      )}
      {raft && (
        <Facts
          facts={[
            [t('raft.term'), raft.term],
            [t('raft.commit'), raft.commit],
            [t('raft.applied'), raft.applied],
            [t('raft.revision'), raft.revision],
            [t('raft.quorum'), t('raft.needs', { members: raft.members, quorum: raft.quorum })],
          ]}
        />
      )}
    </>
  );
}
