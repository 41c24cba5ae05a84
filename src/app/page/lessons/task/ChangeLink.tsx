import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { lightLines, showEditor, useEditor } from '../../../base/stores/editorStore.ts';
import { usePlayer } from '../playerStore.ts';

/** Links to the lines that a solution changed out of sight, until an edit or Undo changes the file. */
export function ChangeLink() {
  const { t } = useTranslation('lessons');
  const change = usePlayer((player) => player.hiddenChange);
  const file = useEditor(({ files }) => files.find(({ id }) => id === change?.file.id));
  if (!change || !file || file.text !== change.file.text) return null;
  const show = (): void => {
    showEditor();
    lightLines(file, change.lines, false);
  };
  return (
    <p>
      <Button look="link" data-id="lesson/change" onClick={show}>
        {t('showChange', { file: file.name })}
      </Button>
    </p>
  );
}
