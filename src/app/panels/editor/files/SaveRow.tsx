import { Check } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { saveActive, useSaved } from './saving.ts';

/** Takes the place of Apply for a file that is no manifest. */
export function SaveRow() {
  const { t } = useTranslation('editor');
  const { id, text } = useEditor(activeFile);
  const isSaved = useSaved((saved) => saved[id] === text);
  return (
    <div className="apply-row flex-row">
      <div className="grow" aria-live="polite">
        {t(isSaved ? 'saved' : 'noManifest')}
      </div>
      <Button
        icon={Check}
        className="apply-button"
        data-id="button/save"
        title="Ctrl+S"
        aria-keyshortcuts="Control+S Meta+S"
        onClick={saveActive}
      >
        {t('save')}
      </Button>
    </div>
  );
}
