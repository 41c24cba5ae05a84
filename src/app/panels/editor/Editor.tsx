import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hasOwnKeys, keyIn } from '../../base/kit/keys.ts';
import { late } from '../../base/kit/late.tsx';
import { NARROW, useMedia } from '../../base/kit/useMedia.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { useProject } from '../../base/stores/lessonStore.ts';
import { applyActive } from './apply/applying.ts';
import { LateConvertRow } from './compose/lateCompose.ts';
import './editor.css';
import { useFilesNotes } from './files/filesNotes.ts';
import { FileTabs } from './files/FileTabs.tsx';
import { Headline } from './Headline.tsx';
import { takePaste } from './opening/incoming.ts';
import {
  isComposeFile,
  isKustomization,
  isManifest,
} from '../../../clients/kubectl/manifest/isManifest.ts';
import { Outcome } from './apply/Outcome.tsx';
import { SaveRow } from './files/SaveRow.tsx';
import { saveActive } from './files/saving.ts';
import { useInvalidLine } from './text/invalidLine.ts';
import { Text } from './text/Text.tsx';

const Gallery = late(async () => (await import('./templates/Gallery.tsx')).Gallery);
const FilesNotes = late(async () => (await import('./files/NotesOnFiles.tsx')).NotesOnFiles);
const EncodingNote = late(async () => (await import('./files/EncodingNote.tsx')).EncodingNote);
const NewFile = late(async () => (await import('./files/NewFile.tsx')).NewFile);
const OutsideNote = late(async () => (await import('./files/OutsideNote.tsx')).OutsideNote);

/** Applies on Ctrl+Enter wherever the focus is, before Monaco or the terminal can take the key. */
function applyOnKey(e: KeyboardEvent): void {
  if (keyIn('page', e) !== 'apply' || hasOwnKeys(e.target)) return;
  if ((e.target as Element).closest?.('[role=dialog]')) return;
  e.preventDefault();
  e.stopPropagation();
  if (!e.repeat) void applyActive();
}

function saveOnKey(e: React.KeyboardEvent): void {
  if (keyIn('vi', e) !== 'save') return;
  e.preventDefault();
  saveActive();
}

/** Renders the manifest editor: files, YAML, Apply and the API server's results. */
export function Editor() {
  const { t } = useTranslation('editor');
  const broken = useEditor((s) => s.broken);
  const applies = useEditor(
    (s) => isManifest(activeFile(s)) || isKustomization(activeFile(s).name),
  );
  const project = useProject();
  const hasNotes = useFilesNotes((notes) => Object.values(notes).some(Boolean));
  const converts = useEditor((s) => isComposeFile(activeFile(s)));
  const invalidLine = useInvalidLine();
  const [isAdding, setAdding] = useState(false);
  // A narrow page has the headline above the map.
  const isNarrow = useMedia(NARROW);
  const AddFile = project ? NewFile : Gallery;
  useEffect(() => {
    window.addEventListener('keydown', applyOnKey, true);
    return () => window.removeEventListener('keydown', applyOnKey, true);
  }, []);
  return (
    <section
      className="editor flex-column"
      aria-label={t('editor')}
      onPasteCapture={takePaste}
      onKeyDownCapture={saveOnKey}
    >
      {!isNarrow && <Headline isCovered={isAdding} />}
      <FileTabs onAdd={() => setAdding(true)} />
      {broken !== '' && (
        <p role="alert" className="editor-broken error-text">
          {t('broken')} <code>{broken}</code>
        </p>
      )}
      {hasNotes && <FilesNotes />}
      {project && <OutsideNote />}
      {invalidLine > 0 && <EncodingNote line={invalidLine} />}
      <Text />
      {applies || project ? <Outcome /> : converts ? <LateConvertRow /> : <SaveRow />}
      {isAdding && <AddFile onClose={() => setAdding(false)} />}
    </section>
  );
}
