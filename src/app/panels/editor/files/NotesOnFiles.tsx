import { Folder, Play, Undo2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MANIFEST_MAX } from '../../../../clients/kubectl/manifest/manifestMax.ts';
import { useCloseWhenRead } from '../../../base/kit/closeWhenRead.ts';
import { applyAllFiles } from '../apply/applying.ts';
import { tally } from '../apply/tally.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import { showRejection } from '../../../base/stores/rejections.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { can } from '../../../base/stores/permissions.ts';
import { NEW_TABS_MAX } from '../opening/fileContents.ts';
import { showFile } from '../opening/putFiles.ts';
import { ReopenButtons } from './EncodingNote.tsx';
import { setFileListOpen } from './fileListOpen.ts';
import { openTrash } from '../../../base/stores/visitStore.ts';
import './files.css';
import type { AppliedAll, Omitted, Opened, Refused, Zipped } from './filesNotes.ts';
import { setFilesNotes, useFilesNotes } from './filesNotes.ts';
import { APPLY_SCRIPT } from '../opening/zipNames.ts';

const NAMES_MAX = 8;

function listed(names: readonly string[]): string {
  const shown = names.slice(0, NAMES_MAX).join(', ');
  return names.length > NAMES_MAX ? `${shown} (+${names.length - NAMES_MAX})` : shown;
}

interface NoteProps {
  readonly about: keyof ReturnType<typeof useFilesNotes.getState>;
  readonly isBad?: boolean;
  readonly onlyInforms?: boolean;
  readonly children: ReactNode;
}

function Note({ about, isBad = false, onlyInforms = false, children }: NoteProps) {
  const { t } = useTranslation('files');
  const note = useFilesNotes((notes) => notes[about]);
  const close = (): void => setFilesNotes({ [about]: undefined });
  const ref = useCloseWhenRead<HTMLDivElement>(onlyInforms && note, close);
  return (
    <div
      ref={ref}
      role={isBad ? 'alert' : 'status'}
      className={`files-note prose ${isBad ? 'bad' : ''}`}
      data-id={`files/${about}`}
    >
      <div className="flex-column grow">{children}</div>
      <CloseButton size="small" label={t('close')} onClick={close} />
    </div>
  );
}

function RefusedNote({ refused }: { refused: readonly Refused[] }) {
  const { t } = useTranslation('files');
  return (
    <Note about="refused" isBad>
      <ul>
        {refused.map(({ code, params, open }, index) => (
          <li key={index}>
            {t(`refused.${code}`, { ...params, limit: MANIFEST_MAX / 1e6 })}
            {open && (
              <>
                {' '}
                <Button look="link" onClick={open}>
                  {t('open')}
                </Button>
              </>
            )}
            {(code === 'encoding' || code === 'utf16') && (
              <ReopenButtons name={String(params['name'])} line={Number(params['line'])} />
            )}
          </li>
        ))}
      </ul>
    </Note>
  );
}

function OmittedNote({ omitted }: { omitted: readonly Omitted[] }) {
  const { t } = useTranslation('files');
  const reasons = [...new Set(omitted.map(({ reason }) => reason))].map((reason) => {
    const names = omitted.filter((one) => one.reason === reason).map(({ name }) => name);
    const values = { names: names.join(', '), limit: MANIFEST_MAX / 1e6 };
    return <li key={reason}>{t(`omitted.${reason}`, values)}</li>;
  });
  return (
    <Note about="omitted">
      <details open={omitted.length <= NAMES_MAX}>
        <summary>{t('omitted', { count: omitted.length })}</summary>
        <ul>{reasons}</ul>
      </details>
    </Note>
  );
}

function OpenedNote({ count, canApply, replaced, isConverted, undo }: Opened) {
  const { t } = useTranslation('files');
  const isMany = count > NEW_TABS_MAX;
  return (
    <Note about="opened">
      <p>
        {count > 1 && <b>{t('opened', { count })} </b>}
        {replaced.length > 0 &&
          t(isConverted ? 'converted' : 'replaced', { names: listed(replaced) })}
      </p>
      {replaced.length > 0 && can('saveWork') && (
        <p>
          {t('replaced.kept')}{' '}
          <Button look="link" onClick={openTrash}>
            {t('replaced.show')}
          </Button>
        </p>
      )}
      {(isMany || canApply || undo) && (
        <div className="flex-wrap">
          {isMany && (
            <Button look="primary" icon={Folder} onClick={() => setFileListOpen(true)}>
              {t('browse')}
            </Button>
          )}
          {canApply && (
            <Button
              look={isMany ? 'outlined' : 'primary'}
              data-id="button/apply-all"
              onClick={() => void applyAllFiles()}
            >
              <Play size={12} fill="currentColor" aria-hidden />
              {t('menu.apply-all', { ns: 'editor' })}
            </Button>
          )}
          {undo && (
            <Button icon={Undo2} data-id="button/undo-open" onClick={undo}>
              {t('undo')}
            </Button>
          )}
        </div>
      )}
    </Note>
  );
}

/** A file that the editor cannot show has no line to go to, so its note offers to convert it. */
function showError(error: Rejection): void {
  if (useEditor.getState().binaries.has(error.file)) showFile(error.file);
  else showRejection(error, true);
}

function AppliedNote({ verdicts, skipped }: AppliedAll) {
  const { t } = useTranslation(['files', 'editor']);
  const counts = tally(verdicts).map(({ verb, count }, index) =>
    t(`editor:${index === 0 ? 'objects' : 'more'}.${verb}`, { count }),
  );
  const errors = verdicts.filter(({ ok }) => !ok);
  const shown = useEditor((state) => activeFile(state).name);
  // Each error is explained below the text of its file. This note only leads to the other files.
  const elsewhere = errors.filter(
    ({ file }, index) => file !== shown && file !== errors[index - 1]?.file,
  );
  const reasons = [...new Set(skipped.map(({ reason }) => reason))].map((reason) => {
    const names = skipped.filter((file) => file.reason === reason).map(({ name }) => name);
    return <li key={reason}>{t(`skipped.${reason}`, { names: listed(names) })}</li>;
  });
  // An overlay that was left out is a choice that the user may want to change.
  const isOpen = verdicts.length === 0 || skipped.some(({ reason }) => reason === 'overlay');
  return (
    <Note about="applied" isBad={errors.length > 0} onlyInforms={errors.length === 0 && !isOpen}>
      <p>
        <b>{counts.length === 0 ? t('nothing') : counts.join(' · ')}</b>
      </p>
      {elsewhere.length > 0 && (
        <p className="other-errors flex-wrap">
          {elsewhere.map(({ file = '', ...error }, index) => (
            <Button key={index} look="link" onClick={() => showError({ ...error, file })}>
              {t('editor:fileLine', { file, line: error.line })}
            </Button>
          ))}
        </p>
      )}
      {skipped.length > 0 && (
        <details open={isOpen}>
          <summary>{t('skipped', { count: skipped.length })}</summary>
          <ul>{reasons}</ul>
        </details>
      )}
    </Note>
  );
}

/** More commands are left to the script. */
const COMMANDS_MAX = 3;

function ZippedNote({ commands, renamed, leftOut }: Zipped) {
  const { t } = useTranslation('files');
  const shown = commands.length > COMMANDS_MAX ? [`sh ${APPLY_SCRIPT}`] : commands;
  return (
    <Note about="zipped">
      <p>{t(commands.length > 0 ? 'zipped' : 'zipped.nothing')}</p>
      {shown.length > 0 && <pre className="code-block">{shown.join('\n')}</pre>}
      {renamed.length > 0 && (
        <p>{t('zipped.renamed', { names: listed(renamed.map((names) => names.join(' → '))) })}</p>
      )}
      {leftOut.length > 0 && <p>{t('zipped.leftOut', { names: listed(leftOut) })}</p>}
    </Note>
  );
}

function ClosedNote({ name }: { name: string }) {
  const { t } = useTranslation('files');
  return (
    <Note about="closed" onlyInforms>
      <p>{t('closed', { name })}</p>
    </Note>
  );
}

/** Renders the results of opening and closing files, of Apply all and of Download all. */
export function NotesOnFiles() {
  const { refused, omitted, opened, applied, zipped, closed } = useFilesNotes();
  return (
    <div className="files-notes">
      {closed && <ClosedNote name={closed} />}
      {zipped && <ZippedNote {...zipped} />}
      {applied && <AppliedNote {...applied} />}
      {opened && <OpenedNote {...opened} />}
      {omitted && <OmittedNote omitted={omitted} />}
      {refused && <RefusedNote refused={refused} />}
    </div>
  );
}
