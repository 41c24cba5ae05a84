import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import {
  editManifest,
  inOwnOrder,
  valueAt,
} from '../../../../clients/kubectl/apply/editManifest.ts';
import { writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { newDocument } from '../../../../clients/kubectl/apply/rewriteDocument.ts';
import { maybeMap } from '../../../../clients/kubectl/print/read.ts';
import type { FieldEdit } from '../../../../protocol/problems.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { freeName, showEditor, useEditor, writeFile } from '../../../base/stores/editorStore.ts';
import { applyCommand } from '../apply/applyCommand.ts';
import { noteCommand } from '../apply/commandNote.ts';
import { pathForNew } from '../files/projectFolder.ts';
import { openObject, storedObject } from '../text/showField.ts';
import type { FixTarget } from './applyChange.ts';
import { applyChange } from './applyChange.ts';
import { caughtUp, differsElsewhere, isCopy, noteCaughtUp } from './catchUp.ts';
import { addDocument, changeManifest, changeText } from './changeManifest.ts';
import { fileWith, namespaceFlag, namespaceFor, objectIn } from './findObject.ts';
import { buildKustomizations, kustomizationOf, noteKustomization } from './kustomizations.ts';

/** `written`: the file has the fix, but the cluster does not, and the editor says why. */
export type FixResult = 'applied' | 'written' | 'impossible';

/** A Job's template is immutable, and a new Job is rejected if it has the labels of the old one. */
function editsToRecreateJob(job: KubeObject, edits: readonly FieldEdit[]): readonly FieldEdit[] {
  const isGenerated = job.kind === 'Job' && maybeMap(job, 'spec')?.['manualSelector'] !== true;
  if (!isGenerated || !edits.some(({ path }) => path[1] === 'template')) return [];
  const labels = ['metadata.labels', 'spec.template.metadata.labels'].flatMap((path) =>
    Object.keys(maybeMap(job, path) ?? {})
      .filter((name) => name.endsWith('controller-uid'))
      .map((name) => [...path.split('.'), name]),
  );
  return [['spec', 'selector'], ...labels].map((path) => ({ op: 'remove', path }));
}

/** Fixes an object in its YAML from the cluster, by default in a new file. `text` is that file brought up to date. */
async function fixCopy(
  target: FixTarget,
  edits: readonly FieldEdit[],
  stored: KubeObject,
  { copy = openObject(stored), text = copy.text }: { copy?: EditorFile; text?: string } = {},
): Promise<FixResult> {
  const removals = editsToRecreateJob(stored, edits);
  const changed = changeManifest({ ...copy, text }, [
    { ...target, edits: [...edits, ...removals] },
  ]);
  if (!changed) return 'impossible';
  const whole: FixTarget = removals.length > 0 ? { ...target, recreate: true } : target;
  return (await applyChange(copy, changed.text, whole)) ? 'applied' : 'written';
}

/**
 * Fixes an object of the cluster in the file that has it, or else in a new file, and applies that
 * object alone. What has changed in the cluster is written to the file too, and so stays. If the file
 * has other changes to the object, or a kustomization changes it, the Apply is left to the user.
 */
export async function fixObject(
  target: FixTarget,
  edits: readonly FieldEdit[],
): Promise<FixResult> {
  const { object } = target;
  const built = await buildKustomizations();
  const stored = await storedObject(object);
  if (!stored) return 'impossible';
  const file = fileWith(object, stored);
  if (!file) return fixCopy(target, edits, stored);
  const kustomization = kustomizationOf(built, file, object, stored);
  const current = kustomization ? undefined : caughtUp(file, object, stored, edits);
  const base = current ?? file.text;
  const [old, written] = [file.text, base].map((one) => objectIn(one, object)!.info.object);
  const isRemovedAlready = ({ op, path }: FieldEdit): boolean =>
    op === 'remove' && valueAt(old, path) !== undefined && valueAt(written, path) === undefined;
  const own = inOwnOrder(edits, stored, written)?.filter((edit) => !isRemovedAlready(edit));
  const text = own && editManifest(base, object, own, namespaceFor(base, object));
  if (!own || !text) return fixCopy(target, edits, stored);
  if (current && isCopy(file, object))
    return fixCopy(target, own, stored, { copy: file, text: current });
  changeText(file, text);
  if (kustomization) {
    noteKustomization(kustomization, object);
    return 'written';
  }
  if (!current) {
    showEditor();
    noteCommand(
      applyCommand(file.name) + namespaceFlag(file.text, object),
      'changeNotes:notApplied',
    );
    return 'written';
  }
  if (!(await applyChange(file, text, target))) return 'written';
  if (differsElsewhere(file, object, stored, own)) noteCaughtUp();
  return 'applied';
}

/** Adds an object to the YAML file that has the object `beside`, or to a new file, and applies it. */
export async function addObject(manifest: KubeObject, beside: string): Promise<boolean> {
  const document = newDocument(manifest);
  const [object = ''] = writtenObjects(document, namespaceFor(document)).keys();
  const built = await buildKustomizations();
  const stored = await storedObject(beside);
  const file = fileWith(beside, stored);
  if (file && /\.ya?ml$/.test(file.name) && !kustomizationOf(built, file, beside, stored)) {
    return applyChange(file, addDocument(file, document).text, { object });
  }
  const name = freeName(useEditor.getState().files, pathForNew(`${manifest.metadata?.name}.yaml`));
  const created = changeText({ id: writeFile(name, ''), name, text: '' }, document);
  return applyChange(created, document, { object });
}
