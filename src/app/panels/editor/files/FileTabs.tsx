import { Folder, PencilLine, Plus } from 'lucide-react';
import { type MouseEvent, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { baseName } from '../../../../engine/shell/paths.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';
import { useSize } from '../../../base/kit/useSize.ts';
import { can } from '../../../base/stores/permissions.ts';
import {
  activateFile,
  activeFile,
  closeFile,
  lastEdit,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { useDiagramOpen, useDraft } from '../../../base/stores/draftStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { useApplying } from '../apply/applying.ts';
import { wantPicture } from '../apply/besideApply.ts';
import { openDraft } from '../draft/openDraft.ts';
import { useUnapplied } from '../text/unapplied.ts';
import { setFileListOpen, useFileListOpen } from './fileListOpen.ts';
import { noteClosed } from './filesNotes.ts';
import { isInProject } from './projectFolder.ts';
import { visibleTabs } from './visibleTabs.ts';

const FileList = late(async () => (await import('./FileList.tsx')).FileList);

/** Until the row is measured, it has room for the two examples, px. */
const USUAL_WIDTH = 200;

/** The room for a name such as `config.yaml`, px. */
const WHOLE_TAB = 84;

/** Leads from an edited file to its draft, wherever the cluster is shown instead. */
function DraftLink({ file }: { file: number }) {
  const { t } = useTranslation('editor');
  const isEdited = lastEdit((edit) => edit.file === file);
  const isOffered = useDraft((state) => state.isOffered);
  const isComing = [useDiagramOpen(), useDraft(({ wanted }) => wanted)].every(Boolean);
  const sent = useApplying((state) => state.sent[file]);
  const isSent = useEditor((state) => activeFile(state).text === sent);
  if (isComing || isSent || !isEdited || !isOffered) return null;
  const open = ({ currentTarget }: MouseEvent): void => {
    // The link goes away, and the focus stays in its row.
    currentTarget.parentElement!.querySelector<HTMLElement>('[aria-pressed=true]')?.focus();
    openDraft();
    wantPicture();
  };
  return (
    <Button
      look="bare"
      icon={PencilLine}
      className="draft-link"
      data-id="button/draft"
      onClick={open}
    >
      {t('seeDraft')}
    </Button>
  );
}

/** The tabs of the open files, and the buttons for the file list and for another file. */
export function FileTabs({ onAdd }: { onAdd: () => void }) {
  const { t } = useTranslation('editor');
  // Subscribes to the names only: the texts change with every keystroke.
  const ids = useEditor(useShallow((s) => s.files.filter((f) => !f.isClosed).map((f) => f.id)));
  const names = useEditor(useShallow((s) => s.files.filter((f) => !f.isClosed).map((f) => f.name)));
  const tabs = ids.map((id, i) => ({ id, name: names[i]! }));
  const count = useEditor((s) => s.files.length);
  const active = useEditor((s) => s.active);
  const untouched = useEditor((s) => s.untouched);
  const unapplied = useUnapplied(useShallow(({ files }) => files));
  const project = useProject();
  const isListOpen = useFileListOpen();
  const [row, setRow] = useState<HTMLElement | null>(null);
  const width = useSize(row).width || USUAL_WIDTH;
  const [startBefore, setStart] = useState(0);
  const { start, end } = visibleTabs(ids.length, ids.indexOf(active), width, startBefore);
  if (start !== startBefore) setStart(start);
  // Tabs that are short of room drop the extension, which tells them apart least.
  const isCrowded = end - start > (project ? width / WHOLE_TAB : 2);
  const hidden = tabs.length - (end - start);
  const close = (id: number, name: string): void => {
    flushSync(() => closeFile(id));
    noteClosed(name);
    row?.querySelector<HTMLElement>('[aria-pressed=true]')?.focus();
  };
  return (
    <div className="file-tabs">
      <fieldset aria-label={t('files')} ref={setRow}>
        {tabs.slice(start, end).map(({ id, name }) => (
          <span
            key={id}
            className={`file-tab ${id === active ? 'chosen' : ''} ${unapplied.includes(id) ? 'unapplied' : ''}`}
          >
            <Button
              look="plain"
              translate="no"
              label={name}
              aria-description={unapplied.includes(id) ? t('unapplied') : undefined}
              aria-pressed={id === active}
              onClick={() => activateFile(id)}
            >
              {isCrowded && id !== active
                ? baseName(name).replace(/(.)\.ya?ml$/, '$1')
                : baseName(name)}
            </Button>
            {id === active && !untouched && tabs.length > 1 && !isInProject(name) && (
              <CloseButton
                size="small"
                label={t('close', { name })}
                onClick={() => close(id, name)}
              />
            )}
          </span>
        ))}
      </fieldset>
      <DraftLink file={active} />
      <Button
        look="bare"
        icon={Plus}
        data-id={project ? 'button/new-file' : 'button/templates'}
        onClick={onAdd}
      >
        {t(project ? 'menu.new' : 'templates')}
      </Button>
      {(can('saveWork') || count > end - start) && (
        <Button
          look="bare"
          icon={Folder}
          aria-haspopup="dialog"
          data-id="button/files"
          onClick={() => setFileListOpen(true)}
        >
          {t('menu')}
          {hidden > 0 && <sup aria-hidden>+{hidden}</sup>}
        </Button>
      )}
      {isListOpen && <FileList onTemplates={onAdd} onClose={() => setFileListOpen(false)} />}
    </div>
  );
}
