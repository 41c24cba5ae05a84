import { type KeyParts, parseKey } from '../../../../protocol/keys.ts';
import { origins, storeOrigins } from '../../../base/session/origins.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { useEarlierTexts } from '../../../base/stores/leftoverStore.ts';
import { appliedKeys, isAppliedAs } from '../change/findObject.ts';
import { projectFolder } from '../files/projectFolder.ts';
import type { FileDocument, Manifest } from './fileDocuments.ts';
import { fileDocuments } from './fileDocuments.ts';
import type { StoredByKey } from './storedNow.ts';

/** A writing lesson's objects have the same keys as the user's own, so its folder is part of theirs. */
const scope = (): string => projectFolder() && `/${projectFolder()}`;

const recorded = (key: string) => origins.get(scope() + key);

function recordedKeys(): readonly string[] {
  const own = scope();
  return [...origins.keys()]
    .filter((key) => (own ? key.startsWith(own) : !key.startsWith('/')))
    .map((key) => key.slice(own.length));
}

/** The lesson may have applied these before the editor was there to see it. */
function earlierKeys(): readonly string[] {
  return useEarlierTexts
    .getState()
    .flatMap((text) => fileDocuments(text, 'default'))
    .flatMap(({ objects }) => objects.map(({ key }) => key));
}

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
  const news = [...written, ...appliedKeys(file).filter((key) => !recorded(key))]
    .map((key) => [key, { uid: stored[key]?.metadata?.uid, file: file.id }] as const)
    .filter(([key, { uid }]) => uid && (recorded(key)?.uid !== uid || originOf(key) !== file.id));
  if (news.length === 0) return;
  for (const [key, origin] of news) origins.set(scope() + key, origin);
  storeOrigins();
}

/** Returns the id of the file that an object was in. */
export function originOf(key: string): number | undefined {
  return recorded(key)?.file;
}

/** Returns whether a document has an object, or may have it behind a mistake. */
function mayHave({ text, brokenAt, objects }: FileDocument, wanted: KeyParts): boolean {
  const { kind, namespace, name } = wanted;
  if (brokenAt > 0) return text.includes(name);
  return objects.some(
    (object) =>
      (object.kind === kind || !object.info) &&
      (object.name === name || (object.name === '' && object.kind === kind)) &&
      (namespace === '' || [namespace, ''].includes(object.namespace)),
  );
}

/**
 * Returns the keys that were applied from a file and are now in none, whether or not they still exist.
 * A file that is not among the `manifests` that were read counts if it has the kind and the name.
 */
export function keysInNoFile(files: readonly EditorFile[], manifests: readonly Manifest[]) {
  const documents = manifests.flatMap((manifest) => manifest.documents);
  const unread = files.filter((file) => !manifests.some((manifest) => manifest.file === file));
  return [...new Set([...recordedKeys(), ...earlierKeys()])].filter((key) => {
    const parts = parseKey(key);
    return (
      !documents.some((document) => mayHave(document, parts)) &&
      !unread.some(({ text }) => text.includes(parts.name) && text.includes(parts.kind))
    );
  });
}

/** Returns whether the cluster still has the very object that was applied. */
export function isStillThere(key: string, stored: StoredByKey): boolean {
  const { uid, deletionTimestamp } = stored[key]?.metadata ?? {};
  if (uid === undefined || deletionTimestamp) return false;
  return uid === recorded(key)?.uid || earlierKeys().includes(key);
}
