import { fileNameIn, pathOnHost } from '../../../../clients/download/addresses.ts';
import { DownloadError } from '../../../../clients/download/DownloadError.ts';
import { downloadInPage, explainDownload } from '../../../base/download/pageDownloads.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { setText, useEditor } from '../../../base/stores/editorStore.ts';
import { notePasted } from '../../../base/stores/pastedFiles.ts';
import { showRefused } from '../files/filesNotes.ts';
import { openDropped } from './openDropped.ts';

/** Returns whether a paste has put an address where YAML has no value: that is a wish to open it. */
export function isPastedAsLink(address: string, before: string, after: string): boolean {
  let same = 0;
  while (same < before.length && before[same] === after[same]) same++;
  const at = after.lastIndexOf(address, same);
  const start = after.slice(after.lastIndexOf('\n', at) + 1, at);
  const isValue = /\S\s+$|["'=,[(#]$/.test(start);
  return (
    at >= 0 && !isValue && (pathOnHost(address) !== undefined || /\.(?:ya?ml|json)$/.test(address))
  );
}

/** Takes a pasted link out of a file again, and opens what it names as a dropped file is opened. */
export async function openPastedLink(address: string, before: EditorFile): Promise<void> {
  const after = useEditor.getState().files.find((f) => f.id === before.id)?.text ?? '';
  if (!isPastedAsLink(address, before.text, after)) return notePasted();
  setText(before.id, before.text);
  try {
    const path = pathOnHost(address);
    if (path === undefined) throw new DownloadError({ reason: 'elsewhere' });
    await openDropped([new File([await downloadInPage(path, 'user')], fileNameIn(path))]);
  } catch (error) {
    showRefused([
      {
        code: 'download',
        params: { name: fileNameIn(address), why: await explainDownload(error) },
      },
    ]);
  }
}
