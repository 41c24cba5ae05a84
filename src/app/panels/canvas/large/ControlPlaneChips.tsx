import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import type { KeyAfter } from '../../../base/kit/translate.ts';
import { componentMark, withoutQuorum } from '../../../base/graph/componentMark.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { select } from '../../../base/stores/viewStore.ts';

const BINARIES = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'] as const;

/** Returns how many instances of a program run, and the leader or else the first running one. */
function summaryOf({ components }: ClusterView, binary: string) {
  const all = Object.values(components).filter((c) => c.binary === binary);
  const up = all.filter((c) => c.state !== 'down');
  const {
    id = '',
    machine = '',
    state = 'down',
  } = up.find((c) => c.state === 'leader') ?? up[0] ?? all[0] ?? {};
  const stuck = binary === 'etcd' && withoutQuorum(components);
  return { id, machine, state, stuck, up: up.length, all: all.length };
}

function Chip({ binary }: { binary: KeyAfter<'canvas:short.'> }) {
  const { t } = useTranslation('canvas');
  const { id, machine, state, stuck, up, all } = useCluster(
    useShallow((s) => summaryOf(s, binary)),
  );
  const word = t(stuck ? 'state.noQuorum' : `state.${state}`);
  return (
    <li data-id={id} aria-label={t('componentItem', { binary, machine, state: word })}>
      <button type="button" onClick={() => select(id)}>
        <Mark name={stuck ? 'e-noq' : componentMark(binary, state)} size={14} />
        {t(`short.${binary}`)}
        <span className={up < all ? 'failed' : 'dim'}>
          {up}/{all}
          {stuck ? ` · ${word}` : state === 'leader' && ` · ${machine}`}
        </span>
      </button>
    </li>
  );
}

/** Renders the control plane in one line: running instances and the leader of each program. */
export const ControlPlaneChips = memo(function ControlPlaneChips() {
  const { t } = useTranslation('canvas');
  return (
    <ul className="plane-chips" aria-label={t('controlPlane')}>
      {BINARIES.map((binary) => (
        <Chip key={binary} binary={binary} />
      ))}
    </ul>
  );
});
