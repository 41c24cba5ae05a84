import { useTranslation } from 'react-i18next';
import './comparison.css';

/** Takes the place of the picture of a run that could not finish. */
export function RunError({ error }: { readonly error: string }) {
  const { t } = useTranslation('comparison');
  return (
    <div role="alert" className="run-error spaced" data-id="run/error">
      <p className="error-text">{t('failed')}</p>
      <pre className="code-block pre-wrap">{error}</pre>
    </div>
  );
}
