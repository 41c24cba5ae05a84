import {
  Download,
  FilePlus,
  FolderDown,
  FolderOpen,
  FolderPlus,
  LayoutTemplate,
  Play,
  Trash2,
  Upload,
} from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { openTrash } from '../../../base/stores/visitStore.ts';
import { applyAllFiles } from '../apply/applying.ts';
import { unusedName } from '../opening/fileContents.ts';
import { chooseFiles } from '../opening/incoming.ts';
import type { Naming } from './NameForm.tsx';
import { pathForNew } from './projectFolder.ts';

interface Props {
  readonly onName: (naming: Naming) => void;
  readonly onTemplates: () => void;
  readonly onClose: () => void;
}

/** A writing lesson has one folder, which Apply covers, and the learner writes each object. */
const NOT_IN_PROJECT = ['new-folder', 'templates', 'apply-all'];

async function save(what: 'downloadActive' | 'downloadAll'): Promise<void> {
  (await fetchClicked(() => import('./downloadFiles.ts')))?.[what]();
}

/** The buttons of the file list through which files come in and go out. */
export function FileCommands({ onName, onTemplates, onClose }: Props) {
  const { t } = useTranslation(['editor', 'files']);
  const front = useEditor((s) => activeFile(s).name);
  const project = useProject();
  const closing = (act: () => unknown) => (): void => {
    onClose();
    act();
  };
  const naming = (action: Naming['action'], wanted: string) => (): void =>
    onName({ action, path: unusedName(pathForNew(wanted)) });
  const groups = [
    [
      ['new', t('menu.new'), FilePlus, naming('newFile', 'new.yaml')],
      ['new-folder', t('files:list.newFolder'), FolderPlus, naming('newFolder', 'folder/new.yaml')],
      ['templates', t('templates'), LayoutTemplate, closing(onTemplates)],
    ],
    [
      ['open', t('menu.open'), Upload, closing(() => chooseFiles('files'))],
      ['open-folder', t('menu.open-folder'), FolderOpen, closing(() => chooseFiles('folder'))],
      ['trash', t('files:list.trash'), Trash2, closing(openTrash)],
    ],
    [
      ['download', t('menu.download'), Download, closing(() => save('downloadActive'))],
      ['download-all', t('menu.download-all'), FolderDown, closing(() => save('downloadAll'))],
      ['apply-all', t('menu.apply-all'), Play, closing(applyAllFiles)],
    ],
  ] as const;
  return (
    <div className="file-commands">
      {groups.map((group) => (
        <div key={group[0][0]}>
          {group
            .filter(([id]) => !project || !NOT_IN_PROJECT.includes(id))
            .map(([id, text, icon, act]) => (
              <Button
                key={id}
                look="bare"
                icon={icon}
                title={id === 'download' ? front : undefined}
                data-id={`files/${id}`}
                onClick={act}
              >
                {text}
              </Button>
            ))}
        </div>
      ))}
    </div>
  );
}
