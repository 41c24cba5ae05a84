import { useState } from 'react';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { automation } from '../../../base/session/automation.ts';
import { session } from '../../../base/session/session.ts';
import { activateFile, writeFile } from '../../../base/stores/editorStore.ts';
import { changedFile } from './changedFile.ts';
import type { Helpful } from './changePod.ts';
import { madeBy } from './findPod.ts';
import { proposeNode } from '../../../base/stores/nodeEditorStore.ts';

/** The result of a click: a text key, or a command's output. */
interface Said {
  readonly key?: 'took.node' | 'took.pod' | 'took.template' | 'took.failed';
  readonly words?: string;
}

/** Returns the hint for the next step, since a Pod's own spec cannot be changed in place. */
function next(text: string, podName: string): Said {
  return { key: madeBy(text, podName)?.prefix === '' ? 'took.pod' : 'took.template' };
}

/** Writes a change into the manifest that the Pod comes from. */
async function edit(change: Helpful, pod: KubeObject): Promise<Said> {
  const file = await changedFile(change, pod);
  if (!file) return { key: 'took.failed' };
  activateFile(writeFile(file.name, file.text));
  return next(file.text, pod.metadata?.name ?? '');
}

async function doIt(change: Helpful, pod: KubeObject): Promise<Said> {
  if (change.command !== undefined) {
    const { stdout, stderr } = await automation.kubectl(change.command);
    return { words: `${stdout}${stderr}`.trim() };
  }
  if (change.what !== 'node') return edit(change, pod);
  await session.order({ ask: 'command', command: { do: 'addWorker' } });
  return { key: 'took.node' };
}

/** Applies a suggested change and provides its result message. */
export function useTake(pod: KubeObject): { said: Said; take: (c: Helpful) => void } {
  const [said, say] = useState<Said>({});
  const take = (c: Helpful): void => {
    if (c.what === 'missingNode') return proposeNode(c.node);
    doIt(c, pod).then(say, (e: unknown) => say({ words: String(e) }));
  };
  return { said, take };
}
