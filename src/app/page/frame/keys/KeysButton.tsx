import { Keyboard } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { setKeysOpen } from '../useShortcuts.ts';

/** Opens the list of keys, as `?` does. */
export function KeysButton() {
  const { t } = useTranslation('frame');
  return (
    <button
      type="button"
      className="btn bare"
      data-id="button/keys"
      aria-label={t('keys')}
      title={`${t('keys')} (?)`}
      aria-haspopup="dialog"
      onClick={() => setKeysOpen(true)}
    >
      <Keyboard size={16} strokeWidth={1.75} aria-hidden className="ic" />
    </button>
  );
}
