import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { KeyAfter } from '../../../base/kit/translate.ts';
import { baseName } from '../../../../engine/shell/paths.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { activeFile, openFile, useEditor } from '../../../base/stores/editorStore.ts';
import { applyAllFiles } from '../applying.ts';
import { chooseFiles } from '../incoming.ts';

async function save(what: 'downloadActive' | 'downloadAll'): Promise<void> {
  (await fetchClicked(() => import('./downloadFiles.ts')))?.[what]();
}

/** The menu through which files go in and out. */
export function FilesMenu() {
  const { t } = useTranslation('editor');
  const entry = (
    id: KeyAfter<'editor:menu.'>,
    act: () => void,
    more?: Partial<MenuEntry>,
  ): MenuEntry => ({
    id: `files/${id}`,
    label: t(`menu.${id}`),
    act,
    ...more,
  });
  const entries = (): readonly MenuEntry[] => [
    entry('open', () => chooseFiles('files')),
    entry('open-folder', () => chooseFiles('folder')),
    entry('new', () => openFile('new', '')),
    entry('apply-all', () => void applyAllFiles(), { apart: true }),
    entry('download', () => void save('downloadActive'), {
      apart: true,
      hint: baseName(activeFile(useEditor.getState()).name),
    }),
    entry('download-all', () => void save('downloadAll'), { hint: '.zip' }),
  ];
  return (
    <LazyMenu
      name={t('menu')}
      dataId="button/files-menu"
      className="btn bare files-menu"
      entries={entries}
    >
      {t('menu')}
      <ChevronDown size={14} aria-hidden />
    </LazyMenu>
  );
}
