import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import type { WrittenObject } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { asApplied, readableLastApplied } from '../../../../engine/kubectl/apply/lastApplied.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import {
  folderPrefix,
  isKustomization,
  isManifest,
} from '../../../../clients/kubectl/manifest/isManifest.ts';
import { isInProject } from '../files/projectFolder.ts';

/**
 * Returns the namespace for those objects of a text that name none. It is the context's, unless the
 * text has the object `key` only if it is read in that object's namespace.
 */
export function namespaceFor(text: string, key?: string): string {
  const current = namespaceOf(useContextOf.getState());
  if (key === undefined || writtenObjects(text, current).has(key)) return current;
  return parseKey(key).namespace || current;
}

/** Returns ` -n dev` if kubectl needs that flag to find the object `key` in a text, or else ''. */
export function namespaceFlag(text: string, key?: string): string {
  const namespace = namespaceFor(text, key);
  return namespace === namespaceFor(text) ? '' : ` -n ${namespace}`;
}

/** Returns an object of a text. One that names no namespace matches a key in any namespace. */
export function objectIn(text: string, key: string): WrittenObject | undefined {
  const { kind, name } = parseKey(key);
  if (!text.includes(name) || !text.includes(kind)) return undefined;
  return writtenObjects(text, namespaceFor(text, key)).get(key);
}

/** Returns the keys of the objects that a file's last Apply has stored. */
export function appliedKeys({ id }: EditorFile): readonly string[] {
  return (useEditor.getState().verdicts[id] ?? []).flatMap(({ object }) => object ?? []);
}

/** Returns the namespace of a file's last Apply, which may no longer be the context's. */
export function appliedNamespace(file: EditorFile): string {
  const { text } = file;
  const current = writtenObjects(text, namespaceFor(text));
  const elsewhere = appliedKeys(file).find((key) => !current.has(key) && objectIn(text, key));
  return namespaceFor(text, elsewhere);
}

/** Returns whether an object was last applied exactly as it is written. */
export function isAppliedAs({ info }: Pick<WrittenObject, 'info'>, stored: KubeObject): boolean {
  return equalJson(asApplied(info.object), readableLastApplied(stored));
}

/** Returns whether a text has the object `key` exactly as it was last applied. */
export function isAppliedFrom(text: string, key: string, stored: KubeObject | undefined): boolean {
  if (!stored) return false;
  const written = objectIn(text, key);
  return written !== undefined && isAppliedAs(written, stored);
}

/** Returns whether a kustomization names a file. This builds nothing, so it can run after each line. */
export function isNamedByKustomization({ name }: EditorFile): boolean {
  const ownName = name.slice(folderPrefix(name).length);
  return useEditor
    .getState()
    .files.some(
      (other) =>
        isKustomization(other.name) && other.text.split(/[\s/,:'"[\]{}]+/).includes(ownName),
    );
}

/** Returns whether a file reaches the cluster as it is, and is not the input of a kustomization. */
export function isPlainManifest(file: EditorFile): boolean {
  if (isInProject(file.name)) return true;
  return isManifest(file) && (!isNamedByKustomization(file) || appliedKeys(file).length > 0);
}

/** Returns whether a file describes the object `key`, and not one of that name in another namespace. */
export function describes(file: EditorFile, key: string): boolean {
  if (!objectIn(file.text, key) || !isManifest(file)) return false;
  return (
    appliedKeys(file).includes(key) || writtenObjects(file.text, appliedNamespace(file)).has(key)
  );
}

/**
 * Returns the file that has the object with this kind, namespace and name. Of several files, the one
 * that `stored` was applied from comes first, then any that applied it, and then the active one.
 */
export function fileWith(key: string, stored?: KubeObject): EditorFile | undefined {
  const state = useEditor.getState();
  const active = activeFile(state);
  const applied = state.files.filter((file) => appliedKeys(file).includes(key)).toReversed();
  const first = applied.includes(active) ? [active, ...applied] : [...applied, active];
  const likely = [...new Set([...first, ...state.files.filter((file) => !file.isClosed)])];
  const described = likely.find((file) => describes(file, key));
  if (!stored) return described;
  const isSource = (file: EditorFile): boolean =>
    isAppliedFrom(file.text, key, stored) && isManifest(file);
  // A file that was edited after its Apply is still preferred to an untouched copy of it.
  if (described && applied.includes(described)) return first.find(isSource) ?? described;
  return [...new Set([...likely, ...state.files])].find(isSource) ?? described;
}
