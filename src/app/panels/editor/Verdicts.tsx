import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { Explained } from '../../base/kit/Explained.tsx';
import { late } from '../../base/kit/late.tsx';
import { Mark } from '../../base/kit/Mark.tsx';
import type { Verdict } from '../../base/stores/editorStore.ts';
import { activateFileNamed, revealLine } from '../../base/stores/editorStore.ts';

const Recreate = late(async () => (await import('./Recreate.tsx')).Recreate);
const EnableGateway = late(async () => (await import('./EnableGateway.tsx')).EnableGateway);

/** Renders a refusal with a button that goes to its line. */
export function Refusal({ file, line, message, recreate, needsGateway }: Verdict) {
  const { t } = useTranslation('editor');
  const reveal = (): void => {
    if (file !== undefined) activateFileNamed(file);
    revealLine(line);
  };
  return (
    <li className="editor-note fail">
      <Mark name="error" />
      <div>
        <Button look="link" onClick={reveal}>
          {file === undefined ? t('line', { line }) : t('fileLine', { file, line })}
        </Button>{' '}
        <Explained message={message} />
        {recreate && <Recreate {...recreate} />}
        {needsGateway && <EnableGateway />}
      </div>
    </li>
  );
}

/** Kubarium's own warning, which unlike those of Kubernetes is shown in the page's language. */
const UNRUN_CODE = /the code of container "(.+?)" \((.+?)\) does not run/;

/** A long name continues on the next line after its kind. */
function Answer({ message }: { message: string }) {
  const { t } = useTranslation('editor');
  const [, container, program] = UNRUN_CODE.exec(message) ?? [];
  if (container) return <span className="own-words">{t('unrunCode', { container, program })}</span>;
  const at = message.indexOf('/') + 1;
  return (
    <>
      {message.slice(0, at)}
      <wbr />
      {message.slice(at)}
    </>
  );
}

/** Lists the results of Apply. Refusals come first; of the others only warnings show unless `open`. */
export function Verdicts({ verdicts, open }: { verdicts: readonly Verdict[]; open: boolean }) {
  const { t } = useTranslation('editor');
  return (
    <ul className="verdicts" aria-label={t('answers')}>
      {verdicts.map((v, i) => !v.ok && <Refusal key={i} {...v} />)}
      {verdicts.map(
        (v, i) =>
          v.ok && (
            <li key={i} className={v.verb ?? 'warning'} hidden={!open && v.verb !== undefined}>
              <Answer message={v.message} />
            </li>
          ),
      )}
    </ul>
  );
}
