import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { clockParts } from '../../base/kit/clock.ts';
import { session } from '../../base/session/session.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import '../../base/kit/progressBar.css';
import './way.css';

/** Renders the progress towards another moment. Stop halts the clock where it is. */
export function Way() {
  const { t } = useTranslation('frame');
  const progress = usePlayback((p) => p.progress);
  if (!progress) return null;
  const { from, now, until } = progress;
  const share = Math.round(((now - from) / Math.max(until - from, 1)) * 100);
  return (
    <span className="way-to flex-row">
      <label className="flex-row">
        {t('way', { time: clockParts(until)[0] })}
        <progress className="progress-bar" max={100} value={share} />
      </label>
      <span className="mono">{share}%</span>
      <Button data-id="button/stop" onClick={() => session.pause()}>
        {t('way.stop')}
      </Button>
    </span>
  );
}
