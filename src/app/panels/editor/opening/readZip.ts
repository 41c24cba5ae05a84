import { unzipSync } from 'fflate/browser';
import { normalizeFileName } from '../../../../engine/shell/fileNames.ts';
import { fromBytes } from '../../../../engine/go/bytes.ts';
import { decodeAs } from '../../../../engine/shell/text/decodeBytes.ts';
import type { Refused } from '../files/filesNotes.ts';
import type { Folder } from '../files/folders.ts';
import { chooseEntries, isSideFile, pastLimits } from '../files/folders.ts';
import { BUNDLE_MAX } from './recognizeFile.ts';
import { APPLY_SCRIPT, innerPath, renamedIn } from './zipNames.ts';

/** Other hidden folders stay, because Download all may have written them. */
const TOOLING = /^(?:.*?\/)??(?:\.git|node_modules)\//;

/** fflate reads a name as Latin-1 unless it is marked as UTF-8. macOS omits the mark, and Korean Windows writes CP949. */
function legibleName(name: string): string {
  if (/[^ -\xff]/.test(name)) return name;
  const bytes = Uint8Array.from(name, (character) => character.charCodeAt(0));
  const korean = decodeAs('euc-kr', bytes) ?? '';
  const isKorean = /[ㄱ-ㅣ가-힣]/.test(korean) && !/[\x80-\x9f]/.test(korean);
  return decodeAs('utf-8', bytes) ?? (isKorean ? korean : name);
}

/** Reads the directory of a zip, without its folders. Nothing is decompressed. */
function entriesIn(bytes: Uint8Array) {
  const entries: { readonly stored: string; readonly path: string; readonly size: number }[] = [];
  unzipSync(bytes, {
    filter({ name: stored, size, originalSize }) {
      const path = normalizeFileName(legibleName(stored));
      if (!path.endsWith('/') && !isSideFile(path))
        entries.push({ stored, path, size: Math.max(size, originalSize) });
      return false;
    },
  });
  return entries;
}

function unzip(name: string, bytes: Uint8Array): Folder | Refused {
  const entries = entriesIn(bytes);
  const isOwn = entries.some(({ stored }) => stored === APPLY_SCRIPT);
  const chosen = chooseEntries(
    entries.filter(({ path }) => path !== APPLY_SCRIPT && !TOOLING.test(path)),
    entries.flatMap(({ path }) => TOOLING.exec(path)?.[0] ?? []),
    isOwn ? BUNDLE_MAX : undefined,
  );
  const wanted = new Set([APPLY_SCRIPT, ...(chosen?.files.map(({ stored }) => stored) ?? [])]);
  // Several entries can have one name, and each of them is decompressed.
  const size = entries.reduce((sum, entry) => sum + (wanted.has(entry.stored) ? entry.size : 0), 0);
  if (!chosen || size > BUNDLE_MAX) return pastLimits('zipTooLarge', name);
  const contents = unzipSync(bytes, { filter: (entry) => wanted.has(entry.name) });
  const renamed = renamedIn(isOwn ? fromBytes(contents[APPLY_SCRIPT]!) : '');
  const files = chosen.files.map(({ stored, path }) => ({
    path: renamed.get(stored) ?? innerPath(path),
    file: new File([contents[stored]!.slice()], path),
  }));
  return { files, omitted: chosen.omitted };
}

/** Returns the files of a zip, each named by its path. Those of Download all get their own names back. */
export function readZip(name: string, bytes: Uint8Array): Folder | Refused {
  try {
    return unzip(name, bytes);
  } catch {
    return { code: 'zip', params: { name } };
  }
}
