import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { setPresenting } from '../../base/stores/viewStore.ts';
import { setFullScreen } from '../presenter/fullScreen.ts';

function present(): void {
  setPresenting(true);
  setFullScreen(true);
}

export function leavePresent(): void {
  setPresenting(false);
  setFullScreen(false);
}

/** Starts the presentation, in full screen where the browser allows it. */
export function PresentButton({ short = false }: { short?: boolean }) {
  const { t } = useTranslation('frame');
  return (
    <Button
      look="bare"
      icon={Presentation}
      label={t('present')}
      data-id="button/present"
      onClick={present}
    >
      {!short && t('present')}
    </Button>
  );
}
