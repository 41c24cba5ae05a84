import { editsBetween } from '../../../../clients/kubectl/apply/editManifest.ts';
import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import { maybeMap } from '../../../../clients/kubectl/print/read.ts';
import { withoutHash } from '../../../../clients/kubectl/resources/revisions.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { FieldEdit, Finding, Remedy } from '../../../../protocol/problems.ts';
import { runLine } from '../../../../clients/terminal/runLine.ts';
import { Shell } from '../../../../clients/terminal/Shell.ts';
import { noteCommand, useCommandNote } from '../../../panels/editor/apply/commandNote.ts';
import { fileWith } from '../../../panels/editor/change/findObject.ts';
import { showField, storedObject } from '../../../panels/editor/text/showField.ts';
import { automation } from '../../../base/session/automation.ts';
import { buttonConfig, clusters } from '../../../base/session/clusters.ts';
import { session } from '../../../base/session/session.ts';
import { transport } from '../../../base/session/transport.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { activeFile, lightLines, useEditor } from '../../../base/stores/editorStore.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { typeInTerminal } from '../../../base/stores/terminalLines.ts';
import { openTab } from '../../../base/stores/viewStore.ts';
import { openWhy } from '../../../base/stores/whyStore.ts';
import { addObject, fixObject } from '../../../panels/editor/change/fixObject.ts';
import { proposeNode } from '../../../base/stores/nodeEditorStore.ts';
import { helmRollback } from './helmRollback.ts';

/** Returns an object as kubectl's arguments: `deployment/api -n shop`, or a Pod's name. */
function target(key: string): string {
  const { kind, namespace, name } = parseKey(key);
  const object = kind === 'Pod' ? name : `${kind.toLowerCase()}/${name}`;
  return namespace === namespaceOf(useContextOf.getState()) ? object : `${object} -n ${namespace}`;
}

/** Returns the edits that give a workload the Pod template of its previous revision. */
async function rollBackEdits(key: string): Promise<readonly FieldEdit[]> {
  const { stdout } = await automation.kubectl(`rollout history ${target(key)} -o json`);
  const [previous, newest] = readManifest(stdout)
    .slice(-2)
    .map(({ value }) => maybeMap(value, 'spec.template') ?? maybeMap(value, 'data.spec.template'))
    .map(withoutHash);
  return newest ? editsBetween(newest, previous, ['spec', 'template']) : [];
}

/** Rolls back in the release or file that has the workload, so that its next change does not undo that. */
export async function rollBack(key: string): Promise<void> {
  const workload = await storedObject(key);
  const helmLine = helmRollback(workload, namespaceOf(useContextOf.getState()));
  if (helmLine) return typeInTerminal(helmLine);
  const edits = fileWith(key, workload) ? await rollBackEdits(key) : [];
  const line = `kubectl rollout undo ${target(key)}`;
  if (edits.length === 0) return typeInTerminal(line);
  const result = await fixObject({ object: key }, edits);
  // A note about what else the Apply has changed matters more.
  if (result === 'applied' && !useCommandNote.getState())
    noteCommand(line, 'changeNotes:rolledBack');
}

/** Edits an object. The restart of a workload that read the old value is part of the same Undo. */
async function edit(remedy: Extract<Remedy, { do: 'edit' }>): Promise<void> {
  const result = await fixObject({ ...remedy, isLossNamed: true }, remedy.edits);
  if (result !== 'applied' || remedy.restart === undefined) return;
  const line = `kubectl rollout restart ${target(remedy.restart)}`;
  noteCommand(line, 'problems:restarted');
  const shell = new Shell(transport, { config: buttonConfig(), clusters });
  await session.together(() => runLine(line, shell), true);
}

/** Moves the caret to a line within a field that holds a whole file. */
function revealText(text: string | undefined): void {
  const file = activeFile(useEditor.getState());
  const at = file.text.split('\n').findIndex((line) => line.trim() === text);
  if (at >= 0) lightLines(file, [at + 1], true);
}

/** Does what a problem's button says. */
export async function takeRemedy({ remedy, object, field, component }: Finding): Promise<void> {
  switch (remedy.do) {
    case 'edit':
      return edit(remedy);
    case 'create':
      return void (await addObject(remedy.manifest, object));
    case 'install':
      return typeInTerminal(`minikube addons enable ${remedy.addon}`);
    case 'restart':
      return typeInTerminal(`kubectl rollout restart ${target(remedy.object)}`);
    case 'rollBack':
      return rollBack(remedy.object);
    case 'logs':
      return typeInTerminal(`kubectl logs ${target(remedy.object)} -c ${remedy.container}`);
    case 'inspect':
      return selectWhenThere(remedy.object);
    case 'why': {
      const key = parseKey(remedy.object).fullName;
      return openWhy({ key }, key);
    }
    case 'type':
      return typeInTerminal(remedy.line);
    case 'addNode':
      return proposeNode(remedy.name);
    case 'members':
      return openTab('controlplane');
    case 'line':
      if (await showField(object, field)) revealText(component?.source?.text);
  }
}
