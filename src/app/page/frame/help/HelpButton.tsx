import { CircleHelp } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { IconButton } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';

const HelpDialog = late(async () => (await import('./HelpDialog.tsx')).HelpDialog);

/** Opens the help. */
export function HelpButton() {
  const { t } = useTranslation('frame');
  const [open, setOpen] = useState(false);
  return (
    <>
      <IconButton
        icon={CircleHelp}
        label={t('help')}
        data-id="button/help"
        aria-haspopup="dialog"
        onPointerEnter={HelpDialog.prefetch}
        onClick={() => setOpen(true)}
      />
      {open && <HelpDialog onClose={() => setOpen(false)} />}
    </>
  );
}
