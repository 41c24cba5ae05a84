import { ArrowRight } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { josa } from '../../../../protocol/josa.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { activeFile, revealLine, useEditor } from '../../../base/stores/editorStore.ts';
import './compose.css';
import { convertActive, useConverted } from './converting.ts';

/** Takes the place of Apply for a Compose file. */
export function ConvertRow() {
  const { t } = useTranslation('compose');
  const worded = useWorded();
  const file = useEditor(activeFile);
  const result = useConverted((c) => (c?.file === file ? c.result : undefined));
  const mistake = result && 'mistake' in result ? result.mistake : undefined;
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // The comparison had the focus, and is gone.
    if (useConverted.getState() && document.activeElement === document.body)
      button.current?.focus();
  }, []);
  return (
    <div className="apply-row flex-row">
      <div className="grow" aria-live="polite">
        {mistake ? (
          <p className="error-text" data-id="compose/mistake">
            <Button look="link" onClick={() => revealLine(mistake.line)}>
              {t('line', { line: mistake.line })}
            </Button>{' '}
            <RichText text={josa(worded(mistake.says))} />
          </p>
        ) : (
          <p className="invitation">
            <b>{t('is')}</b> {t('needs')}
          </p>
        )}
      </div>
      <Button
        icon={ArrowRight}
        className="apply-button due"
        ref={button}
        data-id="button/convert"
        title="Ctrl+Enter"
        aria-keyshortcuts="Control+Enter Meta+Enter"
        onClick={convertActive}
      >
        {t('convert')}
      </Button>
    </div>
  );
}
