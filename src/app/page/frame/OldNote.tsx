import { Tag } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { isOld } from '../../../engine/api/oldNumbers.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';

/** While a node reports 1.35, notes that it behaves as the simulated release does. */
export function OldNote() {
  const { t } = useTranslation('frame');
  const isShown = useCluster((s) => Object.values(s.nodes).some((n) => isOld(n.version)));
  if (!isShown) return null;
  return (
    <p className="old-note flex-row" data-id="note/old" title={t('old.more')}>
      <Tag size={14} className="ic" aria-hidden />
      <span className="cut" title={`${t('old')}. ${t('old.more')}`}>
        {t('old')}
      </span>
    </p>
  );
}
