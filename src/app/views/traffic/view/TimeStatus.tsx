import { useTranslation } from 'react-i18next';
import { isRemote, requestTime } from '../path/requestTime.ts';
import { useServices } from '../services/useServices.ts';
import { timeText } from '../timeText.ts';
import { boundOf } from './boundOf.ts';
import { useTraffic } from './trafficStore.ts';
import { useUnderway } from './useUnderway.ts';

/** The response time of the drawn request, without the hop between nodes. */
export function TimeStatus({ className }: { className: string }) {
  const { t } = useTranslation('trafficView');
  const { services } = useServices();
  const isUnderway = useUnderway() !== undefined;
  const whole = useTraffic((s) =>
    isUnderway || s.whole?.outcome === 'pending' ? undefined : s.whole,
  );
  const request = whole?.path;
  const quick = useTraffic((s) => s.quick);
  const later = useTraffic((s) => s.later);
  const [us, unit] = request?.ok
    ? timeText(requestTime(request, services, later).total)
    : ['?', 'µs'];
  const bound = request?.ok ? boundOf(request.setting.mode) : undefined;
  const hop =
    request?.ok && (isRemote(request.setting, request.answeredBy) ? 'time.hop' : 'time.local');
  return (
    <output className={className} aria-label={t('time')} aria-live={quick ? 'off' : 'polite'}>
      {whole && !whole.ok ? (
        <b className="failed">{t('time.failed')}</b>
      ) : (
        <span title={bound && t(`${bound}.why`)}>
          {bound && t(bound)} <b>{us}</b> {unit}
        </span>
      )}{' '}
      <small>{hop ? t(hop) : t('time')}</small>
    </output>
  );
}
