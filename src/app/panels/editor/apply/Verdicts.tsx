import { useTranslation } from 'react-i18next';
import { late } from '../../../base/kit/late.tsx';
import type { Verdict } from '../../../base/stores/editorStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { useRejections } from '../../../base/stores/rejections.ts';
import { ownWarning } from './ownWarning.ts';

const Rejections = late(async () => (await import('../diagnostics/Rejections.tsx')).Rejections);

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

/** Lists the results of Apply. Refusals come first; of the others only warnings show unless `open`. */
export function Verdicts({ verdicts, open }: { verdicts: readonly Verdict[]; open: boolean }) {
  const { t } = useTranslation('editor');
  const name = useEditor((s) => activeFile(s).name);
  // A kustomization lists the errors in the files that it reads, and each of those has its own.
  const sources = new Set([name, ...verdicts.map(({ file }) => file)]);
  const rejections = useRejections().filter(({ file }) => sources.has(file));
  return (
    <ul className="verdicts" aria-label={t('answers')}>
      {rejections.length > 0 && <Rejections rejections={rejections} />}
      {verdicts.map(
        (v, i) =>
          v.ok && (
            <li
              key={i}
              className={v.verb ?? 'warning'}
              translate="no"
              hidden={!open && v.verb !== undefined}
            >
              <Answer message={v.message} />
            </li>
          ),
      )}
    </ul>
  );
}
