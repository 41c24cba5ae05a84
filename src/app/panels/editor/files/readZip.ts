import { unzipSync } from 'fflate/browser';
import { fromBytes, isUtf8 } from '../../../../engine/shell/text/bytes.ts';
import { fromCp949 } from '../../../../engine/shell/text/decodeBytes.ts';
import type { Refused } from './filesNotes.ts';
import { isSideFile } from './folders.ts';
import { BUNDLE_MAX } from './recognizeFile.ts';
import { APPLY_SCRIPT, innerPath, renamedIn } from './zipNames.ts';

const FILES_MAX = 500;

/** fflate reads a name as Latin-1 unless it is marked as UTF-8. macOS omits the mark, and Korean Windows writes CP949. */
function legibleName(name: string): string {
  if (/[^ -\xff]/.test(name)) return name;
  const bytes = Uint8Array.from(name, (character) => character.charCodeAt(0));
  const text = fromBytes(bytes);
  return isUtf8(text) ? text : (fromCp949(bytes) ?? name);
}

function unzip(name: string, bytes: Uint8Array): readonly File[] | Refused {
  let [count, size] = [0, 0];
  const fits = (): boolean => count <= FILES_MAX && size <= BUNDLE_MAX;
  const { [APPLY_SCRIPT]: script, ...entries } = unzipSync(bytes, {
    filter(entry) {
      if (/\/$|(?:^|\/)\.git\//.test(entry.name) || isSideFile(entry.name)) return false;
      count++;
      size += Math.max(entry.size, entry.originalSize);
      return fits();
    },
  });
  if (!fits())
    return { code: 'zipTooLarge', params: { name, most: FILES_MAX, size: BUNDLE_MAX / 1e6 } };
  const renamed = renamedIn(script ? fromBytes(script) : '');
  const files = Object.entries(entries).map(
    ([path, content]) =>
      new File([content.slice()], renamed.get(path) ?? innerPath(legibleName(path))),
  );
  return files.length > 0 ? files : { code: 'empty', params: { name } };
}

/** Returns the files of a zip, each named by its path. Those of Download all get their own names back. */
export function readZip(name: string, bytes: Uint8Array): readonly File[] | Refused {
  try {
    return unzip(name, bytes);
  } catch {
    return { code: 'zip', params: { name } };
  }
}
