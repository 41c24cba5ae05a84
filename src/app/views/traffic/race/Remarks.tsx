import { useTranslation } from 'react-i18next';
import { IPVS_RATIOS } from '../../../../engine/network/latency/figures.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import type { Runner } from './runners.ts';

/** The default size of each of Cilium's maps. */
const MAP_ENTRIES = 65_536;

/** An assumed Service has slot 0, and a slot for each of its three backends. */
const SLOTS = 4;

/** What stands beside the bar of a mode that reads no list of rules. */
export function Remarks({ runner, grown }: { runner: Runner; grown: boolean }) {
  const { t } = useTranslation('race');
  const { mode, services } = runner;
  if (mode === 'ebpf') {
    const isRaised = services * SLOTS > MAP_ENTRIES;
    return (
      <p className="race-gain remarks">
        <b>{t('untranslated')}</b>
        {isRaised && <small>{t('raised', { shown: formatNumber(MAP_ENTRIES) })}</small>}
      </p>
    );
  }
  if (mode !== 'ipvs') return grown && <b className="race-gain">{t('same')}</b>;
  const times = IPVS_RATIOS.get(services);
  if (!times && !grown) return null;
  return (
    <p className="race-gain remarks">
      <b>{times ? t('ipvs.times', { times }) : t('ipvs.grows')}</b>
      <small>{t('ipvs.by')}</small>
    </p>
  );
}
