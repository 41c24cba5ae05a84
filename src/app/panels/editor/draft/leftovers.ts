import { parseKey } from '../../../../protocol/keys.ts';
import { origins, storeOrigins } from '../../../base/session/origins.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { appliedKeys, isAppliedAs } from '../change/findObject.ts';
import type { FileDocument } from './fileDocuments.ts';
import { fileDocuments, TEXT_MAX } from './fileDocuments.ts';
import type { StoredByKey } from './storedNow.ts';

/** Records which objects of the cluster come from a file. */
export function noteOrigins(
  file: EditorFile,
  documents: readonly FileDocument[],
  stored: StoredByKey,
): void {
  const written = documents
    .flatMap(({ objects }) => objects)
    .filter(({ key, info }) => info && stored[key] && isAppliedAs({ info }, stored[key]))
    .map(({ key }) => key);
  // The file may have been edited before its objects were first seen.
  const news = [...written, ...appliedKeys(file).filter((key) => !origins.has(key))]
    .map((key) => [key, { uid: stored[key]?.metadata?.uid, file: file.id }] as const)
    .filter(
      ([key, { uid }]) => uid && (origins.get(key)?.uid !== uid || originOf(key) !== file.id),
    );
  if (news.length === 0) return;
  for (const [key, origin] of news) origins.set(key, origin);
  storeOrigins();
}

/** Returns the id of the file that an object was in. */
export function originOf(key: string): number | undefined {
  return origins.get(key)?.file;
}

/** Returns whether a file has an object, or may have it in a part that cannot be read. */
function mayHave({ id, text }: EditorFile, key: string, context: string): boolean {
  const { kind, namespace, name } = parseKey(key);
  if (text.length > TEXT_MAX) return text.includes(name);
  if (id !== originOf(key) && !(text.includes(name) && text.includes(kind))) return false;
  return fileDocuments(text, context).some((document) =>
    document.brokenAt > 0
      ? document.text.includes(name)
      : document.objects.some(
          (object) =>
            object.kind === kind &&
            [name, ''].includes(object.name) &&
            (namespace === '' || [namespace, ''].includes(object.namespace)),
        ),
  );
}

/** Returns the keys that were applied from a file and are now in none, whether or not they still exist. */
export function keysInNoFile(files: readonly EditorFile[], context: string): readonly string[] {
  return [...origins.keys()].filter((key) => !files.some((file) => mayHave(file, key, context)));
}

/** Returns whether the cluster still has the very object that was applied. */
export function isStillThere(key: string, stored: StoredByKey): boolean {
  const { uid, deletionTimestamp } = stored[key]?.metadata ?? {};
  return uid !== undefined && uid === origins.get(key)?.uid && !deletionTimestamp;
}
