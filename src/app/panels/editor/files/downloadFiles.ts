import { baseName } from '../../../../engine/shell/paths.ts';
import { toBytes } from '../../../../engine/go/bytes.ts';
import { download } from '../../../base/kit/download.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { allContents } from '../opening/fileContents.ts';
import { setFilesNotes } from './filesNotes.ts';
import { writeZip } from './writeZip.ts';

/** With the type of a text, browsers would add `.txt` to a name such as `Dockerfile`. */
function save(name: string, bytes: Uint8Array): void {
  download(name, new Blob([bytes.slice()], { type: 'application/octet-stream' }));
}

/** Saves the exact bytes of the file in front. */
export function downloadActive(): void {
  const { name, text, content = text } = activeFile(useEditor.getState());
  save(baseName(name), toBytes(content));
}

/** Saves all files as a zip, and tells how kubectl applies it. */
export function downloadAll(): void {
  const state = useEditor.getState();
  const applied = state.files.filter(({ id }) => state.verdicts[id]).map(({ name }) => name);
  const { bytes, ...zipped } = writeZip(allContents(), activeFile(state).name, applied);
  save('kubarium-files.zip', bytes);
  setFilesNotes({ zipped, applied: undefined });
}
