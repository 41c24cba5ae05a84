import { ChevronDown, FileDiff, Plus, Undo2, X } from 'lucide-react';
import type { ComponentProps, RefObject } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { baseName } from '../../../engine/shell/paths.ts';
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

function Tool({ name, ...props }: ComponentProps<'button'> & { readonly name: string }) {
  return <button type="button" className="btn bare" aria-label={name} title={name} {...props} />;
}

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
            <button
              type="button"
              aria-pressed={id === active}
              aria-label={name}
              title={name}
              onClick={() => activateFile(id)}
            >
              {baseName(name)}
            </button>
            {id === active && !untouched && (
              <Tool
                name={t('close', { name })}
                className="file-close"
                onClick={() => closeFile(id)}
              >
                <X size={12} aria-hidden />
              </Tool>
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
        <Tool name={t('reopen', { name: closed.name })} onClick={reopenFile}>
          <Undo2 size={16} strokeWidth={1.75} aria-hidden />
        </Tool>
      )}
      {applies && (edited || details) && (
        <Tool name={t('preview')} data-id="button/preview" onClick={() => onDialog('preview')}>
          <FileDiff size={16} strokeWidth={1.75} aria-hidden />
        </Tool>
      )}
      {!handedIn().isBlock && <FilesMenu />}
      <Tool name={t('templates')} data-id="button/templates" onClick={() => onDialog('gallery')}>
        <Plus size={16} strokeWidth={1.75} aria-hidden />
        {t('templates')}
      </Tool>
    </div>
  );
}
