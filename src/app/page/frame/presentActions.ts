import type { Dataplane } from '../../../engine/api/Dataplane.ts';
import { byDataplane } from '../../../engine/api/Dataplane.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { activeFile, isRestored, useEditor } from '../../base/stores/editorStore.ts';
import { hasUndoable } from '../../base/stores/hasCommands.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { workIn } from '../../base/stores/workStore.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { evenSource } from '../../views/scenes/even/evenSource.ts';
import { switchProxies } from '../../base/session/actions.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { setTrafficTab, useTrafficTab } from '../../base/stores/trafficTab.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { loadActions } from '../../views/traffic/view/loadActions.ts';
import { presentFile } from './rehearse.ts';

/** Returns whether the cluster may have the open file already. Applying it again would repair a fault that was staged since. */
function mayBeApplied(): boolean {
  const file = activeFile(useEditor.getState());
  const isSent = useApplying.getState().sent[file.id] === file.text;
  if (isSent && useEditor.getState().verdicts[file.id]) return true;
  const { profile } = useContextOf.getState();
  return isRestored(file) && (hasUndoable(readCluster()) || workIn(profile) !== undefined);
}

/** Returns whether there is nothing to step through yet, so that a press applies the open file. */
export function pressApplies(): boolean {
  const busy = session.calling || useApplying.getState().pending || isOpen('lesson');
  const shown = usePlayback.getState().story ?? useScene.getState().scene;
  return !busy && !shown && !readCluster().past?.inPast && !mayBeApplied();
}

/** Shows the next hop or beat. */
function pressForward(): void {
  if (pressApplies()) void presentFile();
  else director.step();
}

/** Shows the first or last hop, or that beat of a view's scene. */
function jump(to: 'first' | 'last'): void {
  const beats = useScene.getState().scene?.beats.length ?? 1;
  if (director.captions.skipsStory) director.captions.goTo(to === 'first' ? 0 : beats - 1);
  else director.look(to === 'first' ? 1 : (usePlayback.getState().story?.hops.length ?? 0));
}

function showsTraffic(): boolean {
  const { view, inPlace } = useView.getState();
  return view === 'traffic' && !inPlace;
}

function switchMode(mode: Dataplane): void {
  if (!showsTraffic()) return readCluster().load ? switchProxies(mode) : undefined;
  void loadActions().then((code) => code?.chooseMode(mode));
}

/** How Present moves, and what its own keys do. */
export const PRESENT_ACTIONS = {
  ...byDataplane((mode) => () => switchMode(mode)),
  race: () =>
    showsTraffic() && setTrafficTab(useTrafficTab.getState().tab === 'race' ? 'path' : 'race'),
  step: pressForward,
  stepBack: () => director.stepBack(),
  first: () => jump('first'),
  last: () => jump('last'),
  play: () => (usePlayback.getState().playing ? director.pause() : director.play()),
  even: () => !director.captions.skipsStory && director.scenes.open(() => evenSource.load()),
} as const;
