import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import type { ControlPlaneView, MemberView } from '../../../protocol/controlPlane.ts';
import { componentMark } from '../../base/graph/componentMark.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { hasMajority, isReached } from './isReached.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';

const BINARIES = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];

export interface MemberProps {
  readonly member: MemberView;
  readonly view: ControlPlaneView;
  readonly components: ClusterView['components'];
}

/**
 * Renders the components beside a member. Every API server whose etcd has a majority serves; of
 * each other component, one instance leads.
 */
export function Neighbours({ member, view, components }: MemberProps) {
  const { t } = useTranslation('controlplane');
  return (
    <ul className="beside side-text">
      {BINARIES.map((binary) => {
        const row = components[`${member.machine}/${binary}`];
        if (!row) return null;
        const serves = isReached(member) && !member.isLearner && hasMajority(view);
        const unready = binary === 'kube-apiserver' && row.state !== 'down' && !serves;
        return (
          <li key={binary} className={`flex-row ${unready ? 'unready' : row.state}`}>
            <Mark name={componentMark(binary, unready ? 'standby' : row.state)} size={14} />
            <span className="cut" title={binary}>
              {binary}
            </span>
            <b title={unready ? t('beside.unready.why') : undefined}>
              {t(unready ? 'beside.unready' : computedKey(`controlplane:beside.${row.state}`))}
            </b>
          </li>
        );
      })}
    </ul>
  );
}
