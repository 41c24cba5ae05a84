import { Undo2 } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import '../../../base/kit/fields.css';
import { keyIn } from '../../../base/kit/keys.ts';
import { can } from '../../../base/stores/permissions.ts';
import { revealLine } from '../../../base/stores/editorStore.ts';
import { FileCommands } from './FileCommands.tsx';
import './fileList.css';
import { FileTree } from './FileTree.tsx';
import { NameForm } from './NameForm.tsx';
import { useFileList } from './useFileList.ts';

interface Props {
  readonly onTemplates: () => void;
  readonly onClose: () => void;
}

/** The list of all files, with or without a tab, and everything that the user can do with them. */
export function FileList({ onTemplates, onClose }: Props) {
  const { t } = useTranslation(['files', 'editor']);
  const { tree, names, search, find, naming, setNaming, reveal, deleted, undo } =
    useFileList(onClose);
  const cancelNaming = (): void => reveal(tree.cursor.path);
  const endNaming = (path: string): void => {
    if (naming?.action === 'rename') return reveal(path);
    // The text can take the focus only when the dialog has let go of it.
    flushSync(onClose);
    revealLine(1);
  };
  const leaveSearch = (event: KeyboardEvent): void => {
    const [first] = tree.rows;
    const opens = event.key === 'Enter' && search !== '';
    if (!first || event.nativeEvent.isComposing || !(opens || keyIn('files', event) === 'down'))
      return;
    event.preventDefault();
    if (opens) tree.onAction('open', first.path);
    else tree.onMove(first.path);
  };
  const stepBack = (event: Event): void => {
    if (!naming && search === '') return;
    event.preventDefault();
    if (naming) cancelNaming();
    else find('');
  };
  return (
    <Dialog
      className="file-list fields"
      title={t('editor:menu')}
      onClose={onClose}
      onEscapeKeyDown={stepBack}
    >
      <div className="file-columns fills">
        <div className="flex-column fills">
          {naming ? (
            <NameForm
              key={naming.action + naming.path}
              {...naming}
              onDone={endNaming}
              onCancel={cancelNaming}
            />
          ) : (
            <input
              type="search"
              aria-label={t('list.search')}
              placeholder={t('list.searchAmong', { count: names.length })}
              autoCapitalize="none"
              spellCheck={false}
              value={search}
              onChange={(event) => find(event.target.value)}
              onKeyDown={leaveSearch}
            />
          )}
          <FileTree {...tree} />
          <div className="file-status flex-spread">
            <output className={deleted ? 'prose' : 'fine-print'}>
              {deleted ? t('list.deleted', { name: deleted }) : t('list.about')}
            </output>
            {deleted && (
              <Button icon={Undo2} onClick={undo}>
                {t('undo')}
              </Button>
            )}
          </div>
        </div>
        {can('saveWork') && (
          <FileCommands onName={setNaming} onTemplates={onTemplates} onClose={onClose} />
        )}
      </div>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
