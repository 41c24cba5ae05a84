import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { fieldPlace } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { EDIT_HEADER, editableText } from '../../../../engine/kubectl/apply/editableText.ts';
import type { FieldPath } from '../../../../protocol/problems.ts';
import { session } from '../../../base/session/session.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import {
  activeFile,
  lightLines,
  openFile,
  showEditor,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { fileWith, namespaceFor } from '../change/findObject.ts';

/** A longer value lights its first line only. */
const LIT_MAX = 12;

/** Returns an object as the cluster has it. */
export async function storedObject(key: string): Promise<KubeObject | undefined> {
  return (await session.order({ ask: 'currentObjects', keys: [key] }))[key];
}

/** Opens the cluster's version of an object as a file. */
export function openObject(object: KubeObject): EditorFile {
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

/** Returns the file in which a request or a rollout lights an object's lines. A writing lesson stays in the learner's file. */
export function fileToLight(key: string): EditorFile | undefined {
  const file = fileWith(key);
  return useProject.getState() && file?.id !== useEditor.getState().active ? undefined : file;
}

/** Puts a file in front and lights a field in it until the text or the file changes. */
export function lightField(file: EditorFile, key: string, path: FieldPath, focus = false): void {
  const place = fieldPlace(file.text, key, path, namespaceFor(file.text, key));
  if (place) lightLines(file, linesOf(place), focus);
}

/** Lights those of some fields that a file has, and scrolls to the first of them. */
export function lightFields(file: EditorFile, key: string, paths: readonly FieldPath[]): void {
  const namespace = namespaceFor(file.text, key);
  const places = paths.map((path) => fieldPlace(file.text, key, path, namespace));
  const lit = places.flatMap((place) => (place?.exact ? linesOf(place) : []));
  if (lit.length > 0) lightLines(file, lit, false);
}

/**
 * Shows a field of the object `key` (`Service/shop/api`) in the editor and moves the caret there. If
 * no open file has the object, its YAML is opened first. Resolves to whether it was found.
 */
export async function showField(key: string, path: FieldPath): Promise<boolean> {
  const stored = await storedObject(key);
  const file = fileWith(key, stored) ?? (stored && openObject(stored));
  if (!file) return false;
  showEditor();
  lightField(file, key, path, true);
  return true;
}
