import type { ClipboardEvent } from 'react';
import { MANIFEST_MAX } from '../../../../clients/kubectl/manifest/manifestMax.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { session } from '../../../base/session/session.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeFile, FIRST_FILES, isExample, useEditor } from '../../../base/stores/editorStore.ts';
import { notePasted } from '../../../base/stores/pastedFiles.ts';
import { can } from '../../../base/stores/permissions.ts';
import { showRefused, useFilesNotes } from '../files/filesNotes.ts';
import { awaitedNames, awaitedTexts } from './awaitedFiles.ts';

/** Calls back as soon as the text has changed. The paste event comes before the insertion. */
function onInserted(before: EditorFile, then: (text: string) => void): void {
  const stop = useEditor.subscribe((s) => {
    const { id, text } = activeFile(s);
    if (id === before.id && text === before.text) return;
    stop();
    if (id === before.id) then(text);
  });
}

function openLink(address: string): void {
  const before = activeFile(useEditor.getState());
  const open = async (): Promise<void> =>
    (await fetchClicked(() => import('./openPastedLink.ts')))?.openPastedLink(address, before);
  onInserted(before, () => void awaitedTexts.add(open()));
}

const withoutSpaces = (text: string): string => text.replace(/\s+/g, '');

/** Names the active file after a paste that replaces its whole text, unless the user has chosen its name. */
export function nameAfterPaste(pasted: string): void {
  const before = activeFile(useEditor.getState());
  // Earlier releases stored the examples without `autoName`.
  const isFirstFile = isExample(before) && FIRST_FILES.some(({ name }) => name === before.name);
  if ((before.autoName !== before.name && !isFirstFile) || !can('ownFiles')) return;
  const rename = async (text: string): Promise<void> =>
    (await fetchClicked(() => import('./namePasted.ts')))?.namePasted(before, text);
  onInserted(before, (text) => {
    if (withoutSpaces(text) === withoutSpaces(pasted)) void awaitedNames.add(rename(text));
  });
}

/** Opens a pasted link, finds a file name for a text, or cancels a paste that is longer than a manifest may be. */
export function takePaste(e: ClipboardEvent): void {
  // React also passes on the events of the editor's dialogs.
  if (!e.currentTarget.contains(e.target as Node)) return;
  const text = e.clipboardData.getData('text/plain');
  const fits = text.length <= MANIFEST_MAX;
  showRefused(fits ? [] : [{ code: 'pasteTooLarge', params: {} }]);
  if (fits && /^\s*https?:\/\/\S+\s*$/.test(text)) return openLink(text.trim());
  if (fits) {
    nameAfterPaste(text);
    return notePasted();
  }
  e.preventDefault();
  e.stopPropagation();
}

async function openFiles(files: readonly (File | FileSystemEntry)[]): Promise<void> {
  const code = await fetchClicked(() => import('./openDropped.ts'));
  // Until then, the files of an earlier visit may still replace those of the editor.
  await session.started;
  await code?.openDropped(files);
}

/** Opens the files of a drop or of any file dialog, whatever their kind. */
export function openIncoming(files: readonly (File | FileSystemEntry)[]): Promise<void> {
  return awaitedTexts.add(openFiles(files));
}

/** Shows the browser's dialog for files or for a folder, and opens what the user chooses. */
export function chooseFiles(what: 'files' | 'folder'): void {
  const input = document.createElement('input');
  Object.assign(input, { type: 'file', multiple: true, hidden: true });
  input.webkitdirectory = what === 'folder';
  input.addEventListener('cancel', () => input.remove());
  input.addEventListener('change', () => {
    const files = [...(input.files ?? [])];
    // Older phones have `webkitdirectory`, but their dialog offers only files.
    const lacksFolders = what === 'folder' && files[0]?.webkitRelativePath === '';
    void openIncoming(files).then(() => {
      const { refused = [] } = useFilesNotes.getState();
      if (lacksFolders && !/\.zip$/i.test(files[0]!.name))
        showRefused([...refused, { code: 'noFolders', params: {} }]);
    });
    input.remove();
  });
  // Safari reports the choice only to an input in the document.
  document.body.append(input);
  input.click();
}

/** The items are readable only during the event. */
function itemsIn(data: DataTransfer): readonly (File | FileSystemEntry)[] {
  return [...data.items].flatMap((item) => {
    const entry = item.webkitGetAsEntry();
    return entry?.isDirectory ? entry : (item.getAsFile() ?? []);
  });
}

function onDrag(e: DragEvent): void {
  if (!e.dataTransfer?.types.includes('Files')) return;
  if ((e.target as Element).closest('[data-drop], input[type=file]')) return;
  e.preventDefault();
  e.stopPropagation();
  if (e.type === 'drop') void openIncoming(itemsIn(e.dataTransfer));
}

/** Opens files that are dropped anywhere on the page, except on elements with `data-drop`. */
export function acceptDrops(): void {
  document.body.addEventListener('dragover', onDrag, true);
  document.body.addEventListener('drop', onDrag, true);
}
