import { Keyboard } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { setKeysOpen } from '../useShortcuts.ts';
import { IconButton } from '../../../base/kit/Button.tsx';

/** Opens the list of keys, as `?` does. */
export function KeysButton() {
  const { t } = useTranslation('frame');
  return (
    <IconButton
      icon={Keyboard}
      label={t('keys')}
      data-id="button/keys"
      title={`${t('keys')} (?)`}
      aria-haspopup="dialog"
      onClick={() => setKeysOpen(true)}
    />
  );
}
