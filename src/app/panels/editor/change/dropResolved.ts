import { writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { manifestObjects } from '../../../../clients/kubectl/manifest/manifestObjects.ts';
import { explainMessage } from '../../../../help/errors/catalog.ts';
import { session } from '../../../base/session/session.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { setVerdicts, useEditor } from '../../../base/stores/editorStore.ts';
import { markApplied } from '../apply/applying.ts';
import { setFilesNotes } from '../files/filesNotes.ts';
import { appliedNamespace, isAppliedAs } from './findObject.ts';
import { buildKustomizations } from './kustomizations.ts';

/** `text` is the manifest that the file applies: its own, or a kustomization's output. */
async function dropResolvedIn(file: EditorFile, text: string): Promise<void> {
  const verdicts = useEditor.getState().verdicts[file.id];
  if (!verdicts?.some(({ ok }) => !ok)) return;
  const namespace = appliedNamespace(file);
  const written = writtenObjects(text, namespace);
  const keys = [...written.keys()];
  const stored = await session.order({ ask: 'currentObjects', keys });
  const applied = keys.filter((key) => isAppliedAs(written.get(key)!, stored[key] ?? {}));
  const { unusable } = manifestObjects(text, 'STDIN', { namespace, enforce: false });
  const isWhole = keys.length > 0 && applied.length === keys.length && unusable.length === 0;
  const deleted = verdicts.flatMap(({ recreate }) =>
    recreate && written.has(recreate.object) && !stored[recreate.object] ? recreate.object : [],
  );
  const resolved = new Set([...applied, ...deleted]);
  const left = verdicts.filter(
    ({ ok, rejected = '' }) => ok || !(isWhole || resolved.has(rejected)),
  );
  const now = useEditor.getState();
  if (left.length === verdicts.length || now.verdicts[file.id] !== verdicts) return;
  setVerdicts(file.id, left);
  setFilesNotes({ applied: undefined });
  if (isWhole) markApplied(file.id, file.text);
}

/** Removes the errors that have an ID in the catalog. Their objects stay marked as not applied. */
export function dropErrors(id: string): void {
  for (const [file, verdicts] of Object.entries(useEditor.getState().verdicts)) {
    const left = verdicts.filter(({ ok, message }) => ok || explainMessage(message)?.id !== id);
    if (left.length === verdicts.length) continue;
    setVerdicts(Number(file), left);
    setFilesNotes({ applied: undefined });
  }
}

/** Removes the errors of objects that have since been applied as their files describe them, or deleted because a field is immutable. */
export async function dropResolved(): Promise<void> {
  const built = await buildKustomizations();
  for (const file of useEditor.getState().files)
    await dropResolvedIn(file, (built.find(({ name }) => name === file.name) ?? file).text);
}
