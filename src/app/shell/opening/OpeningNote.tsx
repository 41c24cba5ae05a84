import { useTranslation } from 'react-i18next';
import { usePlayback } from '../../stores/playback.ts';
import '../../kit/progressBar.css';
import './opening.css';

/** Renders the progress of opening a preset cluster. */
export function OpeningNote() {
  const { t } = useTranslation('opening');
  const opening = usePlayback((p) => p.opening);
  if (!opening) return null;
  return (
    <div className="opening">
      <section aria-label={t('opening')}>
        <h2>{t('opening')}</h2>
        <progress
          className="progress-bar"
          aria-label={t('opening')}
          max={100}
          value={opening.percent}
        />
        <p className="opening-stage">
          <output>{t(`opening.${opening.stage}`)}</output>
          <span className="mono">{opening.percent} %</span>
        </p>
        <p className="dim">{t('opening.about')}</p>
      </section>
    </div>
  );
}
