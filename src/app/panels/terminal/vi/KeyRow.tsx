import type { Ref } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { TextKeys } from '../../../base/kit/translate.ts';
import type { EditedFile } from '../../../../clients/terminal/EditedFile.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Switch } from '../../../base/kit/Switch.tsx';
import { useCan } from '../../../base/stores/permissions.ts';
import type { ViEditor } from './ViEditor.ts';

interface Props {
  readonly editor: ViEditor;
  readonly file: EditedFile;
  readonly ref: Ref<HTMLDivElement>;
  readonly onSave: () => void;
  readonly onVimKeys: (isOn: boolean) => void;
}

/** The keys that a newcomer needs, as buttons, with the switch for Vim's keys and the main button. */
export function KeyRow({ editor, file, ref, onSave, onVimKeys }: Props) {
  const { t } = useTranslation('vi');
  const hasVimKeys = useStore(editor.status, (s) => s.hasVimKeys);
  const isNormal = useStore(editor.status, (s) => s.mode === '');
  const namesKeys = useCan('repair');
  const thenType = (act: () => void) => (): void => {
    act();
    editor.view.focus();
  };
  const key = (keys: string, label: TextKeys['vi'], act: () => void) => (
    <button type="button" className="vi-key" onClick={thenType(act)}>
      {keys && <kbd>{keys}</kbd>} <span>{t(label)}</span>
    </button>
  );
  const { node, isReadOnClose } = file;
  return (
    <div className="vi-keys flex-wrap" ref={ref}>
      {(namesKeys || !hasVimKeys) && (
        <div className={`vi-hints flex-row ${hasVimKeys ? 'with-vim' : ''}`}>
          {hasVimKeys &&
            (isNormal
              ? key('i', 'key.insert', () => editor.press('i'))
              : key('Esc', 'key.escape', () => editor.press('<Esc>')))}
          {key(hasVimKeys ? ':wq' : '', 'key.exit', () => editor.exit())}
          {key(hasVimKeys ? ':q!' : '', 'key.discard', () => editor.quit(true))}
        </div>
      )}
      <Switch isOn={hasVimKeys} onClick={thenType(() => onVimKeys(!hasVimKeys))}>
        {t('vimKeys')}
      </Switch>
      <Button
        look="primary"
        className="vi-save"
        data-id="vi/save"
        aria-keyshortcuts="Control+S Meta+S"
        onClick={thenType(onSave)}
      >
        {t(isReadOnClose ? 'save.send' : node ? 'save.node' : 'save', { node })}
        <kbd aria-hidden>Ctrl S</kbd>
      </Button>
    </div>
  );
}
