import { NARROW } from '../../../base/kit/useMedia.ts';
import { setWatching } from '../../../base/stores/useEditorFolded.ts';
import { select, setDockOpen, setJob, useView } from '../../../base/stores/viewStore.ts';
import { useTerminals } from '../../../panels/terminal/pageShell.ts';

/** Windows in which an open dock leaves a picture less than half of the height. */
const LOW = '(max-height: 800px)';

/** Moves a large terminal back below the picture. The editor, which it had replaced, stays folded. */
export function lowerTerminal(): void {
  if (useView.getState().job !== 'type') return;
  setWatching(true);
  setJob('build');
}

/** Also takes the inspector's room, and where there is little that of the dock, unless it has the keys. */
export function giveRoom(): void {
  lowerTerminal();
  select('');
  const isTight = window.matchMedia(`${LOW}, ${NARROW}`).matches;
  const hasKeys = document.activeElement?.closest('#panel-terminal');
  if (isTight && !hasKeys && !useTerminals.getState().shown.isInUse) setDockOpen(false);
}

/** Calls a function as soon as the terminal is not in use. Returns how to stop waiting. */
export function whenTerminalIdle(act: () => void): () => void {
  const { shown } = useTerminals.getState();
  const check = (): void => {
    if (shown.isInUse) return;
    stop();
    act();
  };
  const stop = shown.subscribe(check);
  check();
  return stop;
}
