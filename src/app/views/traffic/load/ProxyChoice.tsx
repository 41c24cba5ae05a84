import { useTranslation } from 'react-i18next';
import type { ClusterProxyMode, IpvsScheduler } from '../../../../engine/api/ClusterCommand.ts';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { IPVS_SCHEDULERS, offeredModes, proxyModeOrder } from '../../../base/stores/proxyModes.ts';

const plainModes = () => offeredModes().filter((m) => m !== 'ipvs');

/** Mode and scheduler of the cluster's kube-proxies: `ipvs rr`; '' when they differ. */
function useChosen(): string {
  return useCluster((s) => {
    const all = s.componentIds.filter((id) => id.endsWith('/kube-proxy'));
    const modes = new Set(
      all.map((id) => {
        const { detail, scheduler } = s.components[id]!;
        return scheduler === undefined ? detail : `${detail} ${scheduler}`;
      }),
    );
    return modes.size === 1 ? [...modes][0]! : '';
  });
}

/** Renders the choice of all kube-proxies' mode and, for ipvs, its scheduler. */
export function ProxyChoice() {
  const { t } = useTranslation('lab');
  const chosen = useChosen();
  const choose = (value: string): void => {
    const [mode, scheduler] = value.split(' ') as [ClusterProxyMode, IpvsScheduler?];
    void session.order(proxyModeOrder(mode, scheduler ? { scheduler } : {}));
  };
  return (
    <select
      aria-label={t('proxyChoice')}
      title={t('proxyChoice')}
      data-id="lab/proxy"
      value={chosen}
      onChange={(e) => choose(e.currentTarget.value)}
    >
      {chosen === '' && <option value="">{t('proxyMixed')}</option>}
      {plainModes().map((m) => (
        <option key={m}>{m}</option>
      ))}
      <optgroup label="ipvs">
        {IPVS_SCHEDULERS.map((s) => (
          <option key={s} value={`ipvs ${s}`}>
            ipvs {s} · {t(`scheduler.${s}`)}
          </option>
        ))}
      </optgroup>
    </select>
  );
}
