import { useTranslation } from 'react-i18next';
import { setNoRoom, usePlayback } from '../../../base/stores/playback.ts';
import { Button } from '../../../base/kit/Button.tsx';
import '../../../base/kit/progressBar.css';
import '../../../panels/share/share.css';
import './opening.css';

function NoRoom() {
  const { t } = useTranslation('opening');
  return (
    <div role="alert" className="share-tell bad">
      <p>{t('noRoom')}</p>
      <Button onClick={() => setNoRoom(false)}>{t('close')}</Button>
    </div>
  );
}

/** Renders the progress of opening a preset cluster, or its refusal. */
export function OpeningNote() {
  const { t } = useTranslation('opening');
  const opening = usePlayback((p) => p.opening);
  if (!opening) return <NoRoom />;
  return (
    <div className="opening centring">
      <section className="surface" aria-label={t('opening')}>
        <h2>{t('opening')}</h2>
        <progress
          className="progress-bar"
          aria-label={t('opening')}
          max={100}
          value={opening.percent}
        />
        <p className="flex-spread">
          <output>{t(`opening.${opening.stage}`)}</output>
          <span className="mono">{opening.percent} %</span>
        </p>
        <p className="dim">{t('opening.about')}</p>
      </section>
    </div>
  );
}
