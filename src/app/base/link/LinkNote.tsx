import { useTranslation } from 'react-i18next';
import { LinkProblems, ParameterText } from './LinkProblems.tsx';
import { dismissLinkProblems, useLink } from './linkStore.ts';

/** Shows the step of the link that is running, and afterwards what went wrong. */
export function LinkNote() {
  const { t } = useTranslation('link');
  const { running, problems } = useLink();
  if (running) {
    return (
      <output className="link-note running" data-id="note/link-step">
        <p className="cut">
          {t('running', { n: running.n, of: running.of })} <ParameterText {...running.step} />
        </p>
        <button type="button" onClick={running.stop}>
          {t('stop')}
        </button>
      </output>
    );
  }
  return (
    <div role="alert" className="link-note" data-id="note/link">
      <b>{t('problems')}</b>
      <button type="button" onClick={dismissLinkProblems}>
        {t('close')}
      </button>
      <LinkProblems problems={problems} />
    </div>
  );
}
