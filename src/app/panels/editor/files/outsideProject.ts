import { isManifest } from '../../../../clients/kubectl/manifest/isManifest.ts';
import { useDiagramOpen, wantDraft } from '../../../base/stores/draftStore.ts';
import type { useEditor } from '../../../base/stores/editorStore.ts';
import { activateFileNamed, activeFile, revealLine } from '../../../base/stores/editorStore.ts';
import { readContent, removeContent, unusedName } from '../opening/fileContents.ts';
import { renamePath } from './nameFiles.ts';
import { isInProject, pathForNew } from './projectFolder.ts';

/** Returns the name of a manifest that has a tab, and that a writing lesson's Apply leaves out. */
export function outsideProject(state: ReturnType<typeof useEditor.getState>): string | undefined {
  // A file in another folder, or with another extension, was probably put there on purpose.
  const loose = state.files.filter(({ name }) => !name.includes('/'));
  return [activeFile(state), ...loose].find(
    (file) => !file.isClosed && !isInProject(file.name) && file.text !== '' && isManifest(file),
  )?.name;
}

/** Moves a file into the lesson's folder and shows it. Only a blank file gives up its name for that. */
export function moveIntoProject(name: string): void {
  const wanted = pathForNew(name);
  if (readContent(wanted)?.trim() === '') removeContent(wanted);
  activateFileNamed(name);
  renamePath(name, unusedName(wanted));
  revealLine(1);
  if (useDiagramOpen.getState()) wantDraft();
}
