import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { fieldPlace, writtenObjects } from '../../../kubectl/apply/fieldPlace.ts';
import { EDIT_HEADER, editableText } from '../../../kubectl/resources/editableText.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { session } from '../../base/session/session.ts';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import {
  activeFile,
  lightLines,
  openFile,
  showEditor,
  useEditor,
} from '../../base/stores/editorStore.ts';

/** A longer value lights its first line only. */
const LIT_MAX = 12;

/** Returns the open file that has an object: the one in front, one that applied it, or any other. */
export function fileWith(key: string): EditorFile | undefined {
  const state = useEditor.getState();
  const namespace = namespaceOf(useContextOf.getState());
  const { name } = parseKey(key);
  const applied = state.files.filter((f) => state.verdicts[f.id]?.some((v) => v.object === key));
  const front = activeFile(state);
  const order = applied.includes(front) ? [front] : [...applied.toReversed(), front];
  return [...new Set([...order, ...state.files])].find(
    ({ text }) => text.includes(name) && writtenObjects(text, namespace).has(key),
  );
}

/** Returns an object as the cluster has it. */
export async function storedObject(key: string): Promise<KubeObject | undefined> {
  return ((await session.order({ ask: 'object', key }))?.object ?? undefined) as
    | KubeObject
    | undefined;
}

/** Opens the cluster's version of an object as a file. Resolves to undefined if there is none. */
export async function openObject(key: string): Promise<EditorFile | undefined> {
  const object = await storedObject(key);
  if (!object) return undefined;
  openFile(
    `${object.metadata?.name}-${object.kind?.toLowerCase()}`,
    EDIT_HEADER + editableText(object),
  );
  return activeFile(useEditor.getState());
}

function linesOf({ line, endLine, exact }: NonNullable<ReturnType<typeof fieldPlace>>): number[] {
  const length = exact && endLine - line < LIT_MAX ? endLine - line + 1 : 1;
  return Array.from({ length }, (_, i) => line + i);
}

/** Puts a file in front and lights a field in it until the text or the file changes. */
export function lightField(file: EditorFile, key: string, path: FieldPath, focus = false): void {
  const place = fieldPlace(file.text, key, path, namespaceOf(useContextOf.getState()));
  if (place) lightLines(file, linesOf(place), focus);
}

/** Lights those of some fields that a file has, and scrolls to the first of them. */
export function lightFields(file: EditorFile, key: string, paths: readonly FieldPath[]): void {
  const namespace = namespaceOf(useContextOf.getState());
  const places = paths.map((path) => fieldPlace(file.text, key, path, namespace));
  const lit = places.flatMap((place) => (place?.exact ? linesOf(place) : []));
  if (lit.length > 0) lightLines(file, lit, false);
}

/**
 * Shows a field of the object `key` (`Service/shop/api`) in the editor and moves the caret there. If
 * no open file has the object, its YAML is opened first. Resolves to whether it was found.
 */
export async function showField(key: string, path: FieldPath): Promise<boolean> {
  const file = fileWith(key) ?? (await openObject(key));
  if (!file) return false;
  showEditor();
  lightField(file, key, path, true);
  return true;
}
