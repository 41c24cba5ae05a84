import { BookOpenText, Boxes, Globe, LogIn } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { ReachParty } from '../../../../protocol/reach.ts';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { partyName } from './wording.ts';

const ICONS = {
  controller: LogIn,
  gateway: LogIn,
  others: Boxes,
  dns: BookOpenText,
  outside: Globe,
};

/** A workload's chip, or the icon of another row or column. */
export function PartyMark({ party: { role, namespace, name } }: { party: ReachParty }) {
  if (role === 'workload') return <WorkloadChip {...workloadNamed(namespace, name)} />;
  const Icon = ICONS[role];
  return (
    <span className="reach-mark centring">
      <Icon aria-hidden />
    </span>
  );
}

export function PartyName({ party }: { party: ReachParty }) {
  const { t } = useTranslation('reach');
  return (
    <span className="reach-name flex-row">
      <PartyMark party={party} />
      <b>{partyName(t, party)}</b>
    </span>
  );
}
