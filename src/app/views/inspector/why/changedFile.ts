import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { activeFile, freeName, useEditor } from '../../../base/stores/editorStore.ts';
import type { Helpful } from './changePod.ts';
import { changedText } from './changePod.ts';
import { ownManifest } from './ownManifest.ts';

/**
 * Returns the manifest that a Pod comes from, with a change made in it: the file that is shown,
 * another open one, or else the cluster's own under a new name.
 */
export async function changedFile(
  change: Helpful,
  pod: KubeObject,
): Promise<{ name: string; text: string } | undefined> {
  const podName = pod.metadata?.name ?? '';
  const state = useEditor.getState();
  for (const file of new Set([activeFile(state), ...state.files])) {
    const text = changedText(file.text, podName, change, pod);
    if (text !== undefined) return { name: file.name, text };
  }
  const own = await ownManifest(pod);
  const text = changedText(own.text, podName, change, pod);
  return text === undefined ? undefined : { name: freeName(state.files, `${own.name}.yaml`), text };
}
