import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import type { LookAhead } from './lookAhead.ts';
import { AHEAD_S } from './lookAhead.ts';
import '../../../base/kit/progressBar.css';

/** Renders the preview's progress, or the reason why it ended early. */
export function Progress({ seen, onStop }: { seen: LookAhead; onStop: () => void }) {
  const { t } = useTranslation('preview');
  const { phase, diffs, seconds, fault } = seen;
  if (phase === 'done') return null;
  if (phase === 'failed') {
    return (
      <p role="alert" className="error-text">
        {fault === 'TooLarge' ? (
          t('tooLarge')
        ) : (
          <>
            {t('failed')} <code>{fault}</code>
          </>
        )}
      </p>
    );
  }
  if (phase === 'stopped') return <output>{t('stopped', { seconds })}</output>;
  const applying = phase === 'applying';
  return (
    <div className="preview-progress flex-row">
      <progress
        className="progress-bar"
        aria-label={t('progress')}
        {...(applying ? {} : { value: seconds, max: AHEAD_S })}
      />
      <span>
        {applying ? t('applying', { count: diffs.length }) : t('running', { seconds, of: AHEAD_S })}
      </span>
      <Button look="link" onClick={onStop}>
        {t('stop')}
      </Button>
    </div>
  );
}
