import { applyText } from '../../../kubectl/apply/applyText.ts';
import { forkTransport } from '../../../kubectl/client/forkTransport.ts';
import { session } from '../../base/session/session.ts';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import { activateFile, showEditor, useEditor, writeFile } from '../../base/stores/editorStore.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { applyActive, markApplied, useApplying } from './applying.ts';
import { appliedOf } from './applyManifest.ts';
import { deleteToReplace } from './deleteAtOnce.ts';
import { followUndo } from './followUndo.ts';

/**
 * Returns the keys of the objects whose change is refused only for an immutable field. The text is
 * tried on a copy of the cluster, so the refusal is no part of the story.
 */
async function immutableIn(
  text: string,
  signal: AbortSignal,
  only?: string,
): Promise<readonly string[]> {
  // A large cluster has no copy. Its refusal is shown, with the button that recreates the object.
  const fork = await session.order({ ask: 'fork' }).catch(reportFailure);
  if (!fork) return [];
  try {
    const transport = forkTransport({ ...fork, order: session.order.bind(session) }, signal);
    const namespace = namespaceOf(useContextOf.getState());
    const { verdicts } = appliedOf(
      await applyText(text, transport, { namespace, signal, only }),
      text,
    );
    return verdicts.flatMap((v) => v.recreate?.object ?? []);
  } finally {
    void session.order({ ask: 'endFork', fork: fork.fork });
  }
}

/** The one object of a text that a fix changes. With `recreate` the field is known to be immutable. */
export interface FixTarget {
  readonly object: string;
  readonly recreate?: true;
}

/**
 * Writes a manifest into the file `name` (`web.yaml`; made if it is not open), puts that in front
 * and applies it, or only the `target`. Objects that cannot take the change are deleted at once and created again.
 * Resolves to whether everything was accepted; refusals are shown in the editor.
 */
export function applyFix(name: string, text: string, target?: FixTarget): Promise<boolean> {
  const only = target?.object;
  const file = useEditor.getState().files.find((f) => f.name === name);
  const { sent } = useApplying.getState();
  const hasOtherEdits = only !== undefined && file && (sent[file.id] ?? file.text) !== file.text;
  followUndo(name, text);
  activateFile(writeFile(name, text));
  showEditor();
  const applied = applyActive(async (signal) => {
    const keys = target?.recreate ? [target.object] : await immutableIn(text, signal, only);
    return deleteToReplace(text, keys, signal);
  }, only);
  // Apply stays due for them.
  if (hasOtherEdits) markApplied(file.id, sent[file.id]);
  return applied;
}
