import { Link } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { late } from '../../base/kit/late.tsx';

/** The dialog, loaded with its first use. */
export const ShareDialog = late(async () => (await import('./ShareDialog.tsx')).ShareDialog);

interface Props {
  /** Shows the word beside the icon. */
  readonly named?: boolean;
  /** The moment to share is still being prepared, so the dialog opens after that. */
  readonly waits?: boolean;
}

/** Opens the dialog whose code is loaded at its first use. */
export function ShareButton({ named = false, waits = false }: Props) {
  const { t } = useTranslation('frame');
  const [open, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className="btn bare"
        data-id="button/share"
        aria-label={t('share')}
        title={t('share')}
        aria-haspopup="dialog"
        onPointerEnter={ShareDialog.prefetch}
        onClick={() => setOpen(true)}
      >
        <Link size={16} strokeWidth={1.75} aria-hidden className="ic" />
        {named && t('share')}
      </button>
      {open && !waits && <ShareDialog onClose={() => setOpen(false)} />}
    </>
  );
}
