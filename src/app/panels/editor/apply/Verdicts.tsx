import { useTranslation } from 'react-i18next';
import type { Verdict } from '../../../base/stores/editorStore.ts';
import { ownWarning } from './ownWarning.ts';

/** A long name continues on the next line after its kind. */
function Answer({ message }: { message: string }) {
  const { t } = useTranslation('editor');
  const warning = ownWarning(message, t);
  if (warning)
    return (
      <span className="own-words" translate="yes">
        {warning}
      </span>
    );
  const at = message.indexOf('/') + 1;
  return (
    <>
      {message.slice(0, at)}
      <wbr />
      {message.slice(at)}
    </>
  );
}

/** Lists the results of Apply in kubectl's words. Only warnings show unless `open`, because errors have their diagnostics. */
export function Verdicts({ verdicts, open }: { verdicts: readonly Verdict[]; open: boolean }) {
  const { t } = useTranslation('editor');
  return (
    <ul className="verdicts" aria-label={t('answers')}>
      {verdicts.map(({ ok, message, verb = ok ? 'warning' : 'failed' }, i) => (
        <li key={i} className={verb} translate="no" hidden={!open && verb !== 'warning'}>
          <Answer message={message} />
        </li>
      ))}
    </ul>
  );
}
