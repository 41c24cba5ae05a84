import { useTranslation } from 'react-i18next';
import { NoteBar } from '../../../base/kit/NoteBar.tsx';
import { setNoRoom, usePlayback } from '../../../base/stores/playback.ts';
import '../../../base/kit/progressBar.css';
import './opening.css';

/** Renders the progress of opening a preset cluster, or its refusal. */
export function OpeningNote() {
  const { t } = useTranslation('opening');
  const opening = usePlayback((p) => p.opening);
  if (!opening)
    return <NoteBar name="opening" text={t('noRoom')} isAlert onClose={() => setNoRoom(false)} />;
  return (
    <div className="opening centring">
      <section className="surface" aria-label={t('opening')}>
        <h2 className="heading">{t('opening')}</h2>
        <progress
          className="progress-bar"
          aria-label={t('opening')}
          max={100}
          value={opening.percent}
        />
        <p className="flex-spread">
          <output>{t(`opening.${opening.stage}`)}</output>
          <span className="mono">{opening.percent}%</span>
        </p>
        <p className="dim">{t('opening.about')}</p>
      </section>
    </div>
  );
}
