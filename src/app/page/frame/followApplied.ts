import { session } from '../../base/session/session.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { selectWhenThere } from '../../base/stores/selectWhenThere.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { NARROW } from '../../base/kit/useMedia.ts';

/** The page may still show an object that the Apply has replaced, so the worker is asked for the uid. */
async function select(key: string): Promise<void> {
  const { selected } = useView.getState();
  const answer = await session.order({ ask: 'object', key }).catch(reportFailure);
  const uid = (answer?.object as { metadata?: { uid?: string } } | undefined)?.metadata?.uid;
  if (useView.getState().selected === selected) selectWhenThere(key, uid);
}

/**
 * Selects what Apply was about if the inspector is beside the map anyway: with Details, in a wide
 * window. Called once.
 */
export function followApplied(): void {
  useEditor.subscribe(({ applied }, was) => {
    if (applied === '' || applied === was.applied || window.matchMedia(NARROW).matches) return;
    const { details, view } = useView.getState();
    if (details && !isOpen('lesson') && view !== 'application') void select(applied);
  });
}
