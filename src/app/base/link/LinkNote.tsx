import { useTranslation } from 'react-i18next';
import { Button } from '../kit/Button.tsx';
import { LinkProblems, ParameterText } from './LinkProblems.tsx';
import { dismissLinkProblems, useLink } from './linkStore.ts';

/** Shows the step of the link that is running, and afterwards what went wrong. */
export function LinkNote() {
  const { t } = useTranslation('link');
  const { running, problems } = useLink();
  if (running) {
    return (
      <output className="link-note running toast" data-id="note/link-step">
        <p className="cut">
          {t('running', { n: running.n, of: running.of })} <ParameterText {...running.step} />
        </p>
        <Button onClick={running.stop}>{t('stop')}</Button>
      </output>
    );
  }
  return (
    <div role="alert" className="link-note toast" data-id="note/link">
      <b>{t('problems')}</b>
      <Button onClick={dismissLinkProblems}>{t('close')}</Button>
      <LinkProblems problems={problems} />
    </div>
  );
}
