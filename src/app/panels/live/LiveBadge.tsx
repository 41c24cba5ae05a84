import { Radio, Unplug } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { useLive } from '../../base/stores/liveStore.ts';
import './live.css';

/** Shows in the bar that the cluster runs in `kubarium serve`. */
export function LiveBadge() {
  const { t } = useTranslation('live');
  const lost = useLive((s) => s.connection === 'lost');
  const Icon = lost ? Unplug : Radio;
  return (
    <output className="live-badge status-pill flex-row" data-lost={lost} title={t('about')}>
      <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
      <b>{lost ? t('lost') : t('live')}</b>
      <code className="prose">kubarium serve</code>
    </output>
  );
}
