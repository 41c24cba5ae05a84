import { ChevronDown, FileDiff, Plus, Undo2 } from 'lucide-react';
import type { RefObject } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { baseName } from '../../../engine/shell/paths.ts';
import { Button, CloseButton, IconButton } from '../../base/kit/Button.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { handedIn } from '../../base/session/handedIn.ts';
import {
  activateFile,
  activeFile,
  closeFile,
  isExample,
  reopenFile,
  useEditor,
} from '../../base/stores/editorStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { FilesMenu } from './files/FilesMenu.tsx';
import { isManifest } from './isManifest.ts';

/**
 * Tabs that do not fit wrap into hidden rows, so that none is cut. Shows the row of the chosen tab,
 * again when `tabs` or the width changes. Returns whether there are other rows.
 */
function useChosenRow(list: RefObject<HTMLElement | null>, tabs: string): boolean {
  const [hasMore, setHasMore] = useState(false);
  useEffect(() => {
    const rows = list.current!;
    const observer = new ResizeObserver(() => {
      rows.scrollTop = rows.querySelector<HTMLElement>('.chosen')?.offsetTop ?? 0;
      setHasMore(rows.scrollHeight > rows.clientHeight);
    });
    observer.observe(rows);
    return () => observer.disconnect();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- other tabs wrap differently
  }, [list, tabs]);
  return hasMore;
}

/** The open manifests, the menu Files, and the buttons for the preview and the templates. */
export function FileTabs({ onDialog }: { onDialog: (dialog: 'gallery' | 'preview') => void }) {
  const { t } = useTranslation('editor');
  // Subscribes to the names only: the texts change with every keystroke.
  const ids = useEditor(useShallow((s) => s.files.map((f) => f.id)));
  const names = useEditor(useShallow((s) => s.files.map((f) => f.name)));
  const files = ids.map((id, i) => ({ id, name: names[i]! }));
  const active = useEditor((s) => s.active);
  const closed = useEditor((s) => s.closed);
  const untouched = useEditor((s) => s.untouched);
  const edited = useEditor((s) => !s.files.every(isExample));
  const applies = useEditor((s) => isManifest(activeFile(s)));
  const list = useRef<HTMLFieldSetElement>(null);
  const hasMore = useChosenRow(list, `${active} ${untouched} ${names.join()}`);
  const details = useView((s) => s.details);
  return (
    <div className="file-tabs">
      <fieldset aria-label={t('files')} className="file-list" ref={list}>
        {files.map(({ id, name }) => (
          <span key={id} className={id === active ? 'file-tab chosen' : 'file-tab'}>
            <Button
              look="plain"
              label={name}
              aria-pressed={id === active}
              onClick={() => activateFile(id)}
            >
              {baseName(name)}
            </Button>
            {id === active && !untouched && (
              <CloseButton
                size="small"
                label={t('close', { name })}
                onClick={() => closeFile(id)}
              />
            )}
          </span>
        ))}
      </fieldset>
      {hasMore && (
        <LazyMenu
          name={t('allFiles', { n: files.length })}
          dataId="button/files"
          className="btn bare file-menu"
          entries={() =>
            files.map(({ id, name }) => ({
              id: `file/${name}`,
              label: name,
              checked: id === active,
              act: () => activateFile(id),
            }))
          }
        >
          {files.length}
          <ChevronDown size={14} aria-hidden />
        </LazyMenu>
      )}
      {closed && (
        <IconButton icon={Undo2} label={t('reopen', { name: closed.name })} onClick={reopenFile} />
      )}
      {applies && (edited || details) && (
        <IconButton
          icon={FileDiff}
          label={t('preview')}
          data-id="button/preview"
          onClick={() => onDialog('preview')}
        />
      )}
      {!handedIn().isBlock && <FilesMenu />}
      <Button
        look="bare"
        icon={Plus}
        label={t('templates')}
        data-id="button/templates"
        onClick={() => onDialog('gallery')}
      >
        {t('templates')}
      </Button>
    </div>
  );
}
