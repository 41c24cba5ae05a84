import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { equalJson } from '../../../../go/json/jsonValue.ts';
import { editManifest } from '../../../../kubectl/apply/editManifest.ts';
import { writtenObjects } from '../../../../kubectl/apply/fieldPlace.ts';
import { asApplied, LAST_APPLIED, lastApplied } from '../../../../kubectl/apply/lastApplied.ts';
import { newDocument } from '../../../../kubectl/apply/rewriteDocument.ts';
import { EDIT_HEADER, editable } from '../../../../kubectl/resources/editableText.ts';
import type { FieldEdit, FieldPath } from '../../../../protocol/problems.ts';
import type { FixTarget } from '../../../panels/editor/applyFix.ts';
import { applyFix } from '../../../panels/editor/applyFix.ts';
import { useApplying } from '../../../panels/editor/applying.ts';
import { noteCommand } from '../../../panels/editor/commandNote.ts';
import {
  fileWith,
  lightField,
  openObject,
  storedObject,
} from '../../../panels/editor/showField.ts';
import { session } from '../../../base/session/session.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import {
  activeFile,
  freeName,
  setText,
  showEditor,
  useEditor,
} from '../../../base/stores/editorStore.ts';

const namespace = (): string => namespaceOf(useContextOf.getState());

/** Returns whether a file has changes to an object that were never applied. */
function isAhead({ id, text }: EditorFile, key: string, stored: KubeObject): boolean {
  const { info, doc } = writtenObjects(text, namespace()).get(key)!;
  if (doc.text.startsWith(EDIT_HEADER))
    return useApplying.getState().sent[id] !== text && !equalJson(info.object, editable(stored));
  // An object from `kubectl create -f` has no record of its manifest.
  if (stored.metadata?.annotations?.[LAST_APPLIED] === undefined) return false;
  return !equalJson(asApplied(info.object), lastApplied(stored));
}

/** Writes a text into a file, lights a field of the target, and applies that object alone. */
async function writeAndApply(name: string, text: string, target: FixTarget, path: FieldPath) {
  session.separate();
  const applied = applyFix(name, text, target);
  lightField(activeFile(useEditor.getState()), target.object, path);
  return applied;
}

/**
 * Edits an object in the open file that has it, or else in its stored YAML, and applies it. If the
 * file has other changes to this object, the Apply is left to the user. Resolves to whether it was applied.
 */
export async function editInFile(target: FixTarget, edits: readonly FieldEdit[]): Promise<boolean> {
  const key = target.object;
  const stored = await storedObject(key);
  const edit = (file?: EditorFile) => file && editManifest(file.text, key, edits, namespace());
  const own = fileWith(key);
  const file = edit(own) === undefined ? await openObject(key) : own;
  const text = edit(file);
  if (!stored || !file || text === undefined) return false;
  const path = edits[0]?.path ?? [];
  if (file !== own || !isAhead(file, key, stored))
    return writeAndApply(file.name, text, target, path);
  setText(file.id, text);
  showEditor();
  lightField({ ...file, text }, key, path);
  noteCommand(`kubectl apply -f ${file.name}`, 'problems:notApplied');
  return false;
}

/** Adds an object to the YAML file that has the object `beside`, or to a new file, and applies it. */
export async function createInFile(manifest: KubeObject, beside: string): Promise<boolean> {
  const document = newDocument(manifest);
  const [key = ''] = writtenObjects(document, namespace()).keys();
  const file = fileWith(beside);
  if (file && /\.ya?ml$/.test(file.name)) {
    const text = `${file.text.replace(/(\n---)?\s*$/, '')}\n---\n${document}`;
    return writeAndApply(file.name, text, { object: key }, []);
  }
  const name = freeName(useEditor.getState().files, `${manifest.metadata?.name}.yaml`);
  return writeAndApply(name, document, { object: key }, []);
}
