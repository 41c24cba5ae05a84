import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { ModeMark } from '../../base/kit/ModeMark.tsx';
import { session } from '../../base/session/session.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { offeredModes, proxyModeOrder, proxyModes } from '../../base/stores/proxyModes.ts';

/** The mode of kube-proxy on all nodes, and the others that it can take. */
export function ProxyMenu() {
  const { t } = useTranslation('frame');
  const modes = useCluster(proxyModes);
  const entries = (): readonly MenuEntry[] =>
    offeredModes().map((m) => ({
      id: `proxy/${m}`,
      label: m,
      hint: t(`mode.${m}`),
      checked: m === modes,
      act: () => void session.order(proxyModeOrder(m)),
    }));
  return (
    <LazyMenu
      name={t('proxyMode')}
      dataId="button/proxy-mode"
      className="btn"
      title={`${t('proxyMode')}: ${modes}`}
      entries={entries}
    >
      <ModeMark mode={modes} />
      {modes === '' ? '–' : modes}
      <ChevronDown size={14} strokeWidth={1.75} aria-hidden className="ic flip" />
    </LazyMenu>
  );
}
