import { useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { baseName } from '../../../../engine/shell/paths.ts';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import '../../../base/kit/fields.css';
import { revealLine } from '../../../base/stores/editorStore.ts';
import { unusedName } from '../opening/fileContents.ts';
import './fileList.css';
import { NameForm } from './NameForm.tsx';
import { pathForNew } from './projectFolder.ts';

/** Asks for the name of a blank file. A writing lesson has this in place of the templates. */
export function NewFile({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('editor');
  const [path] = useState(() => baseName(unusedName(pathForNew('new.yaml'))));
  const write = (): void => {
    // The text can take the focus only when the dialog has let go of it.
    flushSync(onClose);
    revealLine(1);
  };
  return (
    <Dialog className="new-file fields" title={t('menu.new')} onClose={onClose}>
      <NameForm action="newFile" path={path} onDone={write} onCancel={onClose} />
    </Dialog>
  );
}
