import { FileDiff, Plus, Undo2, X } from 'lucide-react';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { reveal } from '../../base/kit/reveal.ts';
import {
  activateFile,
  closeFile,
  isExample,
  reopenFile,
  useEditor,
} from '../../base/stores/editorStore.ts';
import { useView } from '../../base/stores/viewStore.ts';

/** With more files, Templates has no room for its name. */
const NAMED_MAX = 2;

function Tool({ name, ...props }: ComponentProps<'button'> & { readonly name: string }) {
  return <button type="button" className="btn bare" aria-label={name} title={name} {...props} />;
}

/** A ref that keeps the chosen tab in view, also when the list gets narrower. */
function keepInView(tab: HTMLElement): () => void {
  const observer = new ResizeObserver(() => reveal(tab));
  observer.observe(tab.parentElement!);
  return () => observer.disconnect();
}

/** The open manifests, and the buttons for the preview and the templates. */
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
  const details = useView((s) => s.details);
  return (
    <div className="file-tabs">
      <fieldset
        aria-label={t('files')}
        className="file-list"
        onWheel={(e) => (e.currentTarget.scrollLeft += e.deltaY)}
      >
        {files.map(({ id, name }) => (
          <span
            key={id}
            ref={id === active && !untouched ? keepInView : undefined}
            className={id === active ? 'file-tab chosen' : 'file-tab'}
          >
            <button type="button" aria-pressed={id === active} onClick={() => activateFile(id)}>
              {name}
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
      {closed && (
        <Tool name={t('reopen', { name: closed.name })} onClick={reopenFile}>
          <Undo2 size={16} strokeWidth={1.75} aria-hidden />
        </Tool>
      )}
      {(edited || details) && (
        <Tool name={t('preview')} data-id="button/preview" onClick={() => onDialog('preview')}>
          <FileDiff size={16} strokeWidth={1.75} aria-hidden />
        </Tool>
      )}
      <Tool name={t('templates')} data-id="button/templates" onClick={() => onDialog('gallery')}>
        <Plus size={16} strokeWidth={1.75} aria-hidden />
        {files.length <= NAMED_MAX && <span className="tool-name">{t('templates')}</span>}
      </Tool>
    </div>
  );
}
