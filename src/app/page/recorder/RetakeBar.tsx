import { Camera } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { leaveLecture } from '../lectures/lecturePlayer.ts';
import { retakeSlide } from './addSlide.ts';
import { indexOfSlide } from './strip/slideActions.ts';
import { focusSlide } from './strip/stripStore.ts';

/** Finishes or cancels a retake from a slide's own moment. Both return to the teacher's cluster. */
export function RetakeBar({ id, isReady }: { id: string; isReady: boolean }) {
  const { t } = useTranslation('strip');
  const [isBusy, setBusy] = useState(false);
  const number = indexOfSlide(id) + 1;
  const finish = async (retakes: boolean): Promise<void> => {
    setBusy(true);
    if (retakes && !(await retakeSlide(id))) return setBusy(false);
    focusSlide(id);
    await leaveLecture();
  };
  return (
    <aside className="recorded-retake below-frame flex-wrap" aria-label={t('retake')}>
      <output className="prose">
        <b>{t('retake.title', { number })}</b> {t('retake.about')}
      </output>
      <Button disabled={isBusy} onClick={() => void finish(false)}>
        {t('retake.cancel')}
      </Button>
      <Button
        look="primary"
        icon={Camera}
        data-id="recording/finish-retake"
        disabled={isBusy || !isReady}
        onClick={() => void finish(true)}
      >
        {t('retake.finish', { number })}
      </Button>
    </aside>
  );
}
