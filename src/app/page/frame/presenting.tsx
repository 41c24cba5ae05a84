import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { setPresenting } from '../../base/stores/viewStore.ts';
import { setFullScreen } from '../presenter/fullScreen.ts';

/** Presents the screen, in full screen where the browser allows it. */
export function present(): void {
  setPresenting(true);
  setFullScreen(true);
}

/** Ends the presentation and full screen. */
export function leavePresent(): void {
  setPresenting(false);
  setFullScreen(false);
}

/** Takes the place of the Present menu where only the screen can be presented. */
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
