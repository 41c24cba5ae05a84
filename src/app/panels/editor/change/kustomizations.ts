import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { showEditor, useEditor } from '../../../base/stores/editorStore.ts';
import { applyCommand } from '../apply/applyCommand.ts';
import { noteCommand } from '../apply/commandNote.ts';
import { allContents } from '../opening/fileContents.ts';
import type { ApplyStep } from '../files/planApply.ts';
import { isKustomization } from '../../../../clients/kubectl/manifest/isManifest.ts';
import { isAppliedFrom, namespaceFlag } from './findObject.ts';

/** Builds the editor's kustomizations. An overlay comes before its base. */
export async function buildKustomizations(): Promise<readonly ApplyStep[]> {
  if (!useEditor.getState().files.some(({ name }) => isKustomization(name))) return [];
  const { kustomizeStep } = await fetchLate(() => import('../files/planApply.ts'));
  const contents = allContents();
  return [...contents.keys()]
    .filter(isKustomization)
    .map((name) => kustomizeStep(name, contents))
    .toSorted((one, other) => other.build!.sources.length - one.build!.sources.length);
}

/** Returns the kustomization that reads a file, unless its object `key` was applied exactly as it is written. */
export function kustomizationOf(
  built: readonly ApplyStep[],
  file: EditorFile,
  key = '',
  stored?: KubeObject,
): ApplyStep | undefined {
  if (isAppliedFrom(file.text, key, stored)) return undefined;
  const readers = built.filter(({ build }) => build!.sources.includes(file.name));
  return readers.find(({ text }) => isAppliedFrom(text, key, stored)) ?? readers[0];
}

/** Explains that the fix in the active file must be applied through its kustomization. */
export function noteKustomization({ name, text }: ApplyStep, key?: string): void {
  showEditor();
  const command = applyCommand(name) + namespaceFlag(text, key);
  noteCommand(command, 'changeNotes:notApplied.kustomization');
}
