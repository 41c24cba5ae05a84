import { CopyPlus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../kit/Button.tsx';
import { fetchClicked } from '../kit/fetchLate.ts';
import { can } from '../stores/permissions.ts';
import { handedIn } from './handedIn.ts';

interface Props {
  readonly className?: string;
  readonly onDone?: () => void;
  /** A word beside the icon. */
  readonly children?: ReactNode;
}

/** Adds what the page shows to the lecture that is being recorded. Its code loads with the first press. */
export function AddSlideButton({ className, onDone, children }: Props) {
  const { t } = useTranslation('frame');
  const [isBusy, setBusy] = useState(false);
  if (!can('request') || !can('saveWork')) return null;
  const add = async (): Promise<void> => {
    setBusy(true);
    const addSlide = await fetchClicked(handedIn().loadAddSlide);
    await addSlide?.();
    if (addSlide) onDone?.();
  };
  return (
    <Button
      look="bare"
      icon={CopyPlus}
      label={t('addSlide')}
      className={className}
      data-id="button/add-slide"
      data-no-picture
      aria-busy={isBusy}
      onClick={() => void add().finally(() => setBusy(false))}
    >
      {children}
    </Button>
  );
}
