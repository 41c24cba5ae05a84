import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { setPresenting } from '../../base/stores/viewStore.ts';

function present(): void {
  setPresenting(true);
  void document.documentElement.requestFullscreen?.().catch(() => undefined);
}

export function leavePresent(): void {
  setPresenting(false);
  if (document.fullscreenElement) void document.exitFullscreen();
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
