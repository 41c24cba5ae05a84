import { useTranslation } from 'react-i18next';
import { NoteBar } from '../../base/kit/NoteBar.tsx';
import { setLiveRefused, useLive } from '../../base/stores/liveStore.ts';

/** Explains a lost connection, or an action that a served cluster does not allow. */
export function LiveNote() {
  const { t } = useTranslation('live');
  const { connection, refused } = useLive();
  if (connection === 'lost') return <NoteBar name="live" text={t('reconnecting')} isAlert />;
  return (
    refused && <NoteBar name="live" text={t('refused')} onClose={() => setLiveRefused(false)} />
  );
}
