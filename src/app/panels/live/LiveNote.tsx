import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { setLiveRefused, useLive } from '../../base/stores/liveStore.ts';
import './live.css';

/** Explains a lost connection, or an action that a served cluster does not allow. */
export function LiveNote() {
  const { t } = useTranslation('live');
  const { connection, refused } = useLive();
  if (connection === 'lost')
    return (
      <div role="alert" className="keep-note live-lost">
        {t('reconnecting')}
      </div>
    );
  if (!refused) return null;
  return (
    <output className="keep-note">
      {t('refused')}
      <Button onClick={() => setLiveRefused(false)}>{t('close')}</Button>
    </output>
  );
}
