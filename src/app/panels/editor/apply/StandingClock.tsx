import { Play, StepForward } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { director } from '../../../base/stores/Director.ts';
import { useTime } from '../../../base/stores/timeStore.ts';

/** Renders a note while an Apply waits for a paused clock, with both ways to continue. */
export function StandingClock() {
  const { t } = useTranslation('editor');
  const stands = useTime((s) => !s.running);
  return (
    <output>
      {stands && (
        <span className="clock-note flex-wrap">
          <span>{t('standing')}</span>
          <Button icon={Play} data-id="button/let-run" onClick={() => director.play()}>
            {t('letRun')}
          </Button>
          <Button icon={StepForward} data-id="button/one-step" onClick={() => director.step()}>
            {t('oneStep')}
          </Button>
        </span>
      )}
    </output>
  );
}
