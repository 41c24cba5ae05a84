import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { editVariables, forgetEdits } from './converting.ts';
import type { Earlier } from './earlierEdits.ts';

/** Variables without a value usually keep the application from starting. */
export function Unset({ file, names }: { file: EditorFile; names: readonly string[] }) {
  const { t } = useTranslation('compose');
  if (names.length === 0) return null;
  return (
    <p className="compare-notice warns flex-spread" data-id="compose/unset">
      <span>
        <b>{t('unset', { count: names.length })}</b> <code>{names.join(', ')}</code>
      </span>
      <Button onClick={() => editVariables(file, names)}>{t('setInEnv')}</Button>
    </p>
  );
}

/** Says which edits of the earlier manifests the new ones have, and which they lack. */
export function Edits({ earlier: { file, kept, lost, stays } }: { earlier: Earlier }) {
  const { t } = useTranslation('compose');
  const { name } = file;
  return (
    <>
      {kept.length > 0 && (
        <p className="compare-notice flex-spread" data-id="compose/kept">
          <span>
            <b>{t('kept', { name })}</b> <code>{kept.join(', ')}</code>
          </span>
          <Button onClick={forgetEdits}>{t('withoutEdits')}</Button>
        </p>
      )}
      {stays && (
        <p className="compare-notice warns flex-spread" data-id="compose/lost" role="alert">
          <span>
            <b>{t(stays, { name })}</b> <code>{lost.join(', ')}</code>
            <br />
            {t('stays', { name })}
          </span>
        </p>
      )}
    </>
  );
}
