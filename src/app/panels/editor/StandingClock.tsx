import { Play, StepForward } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { director } from '../../base/stores/Director.ts';
import { useTime } from '../../base/stores/timeStore.ts';

/** Renders a note while an Apply waits for a paused clock, with both ways to continue. */
export function StandingClock() {
  const { t } = useTranslation('editor');
  const stands = useTime((s) => !s.running);
  return (
    <output>
      {stands && (
        <span className="clock-note">
          <span>{t('standing')}</span>
          <button type="button" data-id="button/let-run" onClick={() => director.play()}>
            <Play size={14} aria-hidden /> {t('letRun')}
          </button>
          <button type="button" data-id="button/one-step" onClick={() => director.step()}>
            <StepForward size={14} aria-hidden /> {t('oneStep')}
          </button>
        </span>
      )}
    </output>
  );
}
