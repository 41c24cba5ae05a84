import { ImageDown } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fetchClicked } from '../fetchLate.ts';
import { Button } from '../Button.tsx';

interface Props {
  /** Finds what is saved, from the button. */
  readonly of: (button: HTMLElement) => HTMLElement | null;
  /** The middle of the file's name. */
  readonly name: string;
  readonly className?: string;
}

/** Saves a part of the page as a PNG file. The code for that loads with the first press. */
export function SavePictureButton({ of, name, className = '' }: Props) {
  const { t } = useTranslation('frame');
  const [isBusy, setBusy] = useState(false);
  const save = async (button: HTMLElement): Promise<void> => {
    setBusy(true);
    const element = of(button);
    // The fonts are fetched too.
    if (element)
      await fetchClicked(async () => (await import('./savePicture.ts')).savePicture(element, name));
    setBusy(false);
  };
  return (
    <Button
      look="bare"
      label={t('savePicture')}
      className={className}
      data-id="button/picture"
      data-no-picture
      aria-disabled={isBusy}
      onClick={(e) => void (isBusy || save(e.currentTarget))}
    >
      <ImageDown size={16} strokeWidth={1.75} aria-hidden />
    </Button>
  );
}
