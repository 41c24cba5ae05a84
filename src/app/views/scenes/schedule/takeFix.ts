import { translate } from '../../../base/kit/translate.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { applyFix } from '../../../panels/editor/applyFix.ts';
import { changedFile } from '../../inspector/why/changedFile.ts';
import { madeBy } from '../../inspector/why/findPod.ts';
import { addWorker, deletePod } from '../../../base/session/actions.ts';
import { runInTerminal } from '../../../panels/terminal/pageShell.ts';
import type { Fix } from './fixesOf.ts';
import { proposeNode } from '../../../base/stores/nodeEditorStore.ts';

/** Controllers that do not replace a waiting Pod when their template changes. */
const KEEP_PODS = new Set(['StatefulSet', 'ReplicaSet', 'ReplicationController']);

async function changeManifest({ change, pod }: Fix): Promise<void> {
  const file = await changedFile(change, pod as KubeObject);
  if (!file) throw new Error(translate('schedule:fix.failed'));
  const { namespace = '', name = '' } = (pod as KubeObject).metadata ?? {};
  const { kind = '' } = madeBy(file.text, name)!.doc.value as KubeObject;
  if ((await applyFix(file.name, file.text)) && KEEP_PODS.has(kind)) deletePod(namespace, name);
}

/** Makes a change: in the manifest, which is then applied, or with a command in the terminal. */
export async function takeFix(fix: Fix): Promise<void> {
  const { what, command } = fix.change;
  if (what === 'node') return addWorker();
  if (what === 'missingNode') return proposeNode(fix.change.node);
  if (command === undefined) return changeManifest(fix);
  const { exitCode, stderr } = await runInTerminal(command, new AbortController().signal);
  if (exitCode !== 0) throw new Error(stderr);
}
