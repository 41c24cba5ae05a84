import { isChange } from '../../../protocol/isChange.ts';
import { MIXED, scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { linkOf } from '../../panels/keep/tab.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { workIn } from '../../base/stores/workStore.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { session } from '../../base/session/session.ts';
import type { Kubarium } from '../../../protocol/Kubarium.ts';
import { linkOpened } from '../../base/link/linkStore.ts';
import { automation, prefetchShell } from '../../base/session/automation.ts';
import { embedsExperiment } from '../../base/link/blockPanels.ts';
import type { Settings } from '../../base/link/readSettings.ts';
import { waitingFor } from './waitingFor.ts';
import type { OpenItem } from '../../base/item/OpenItem.ts';
import { readOpenItem, useOpenItem } from '../../base/item/itemStore.ts';
import { isMoving } from '../../base/item/OpenItem.ts';
import { moveUnderWay } from './moves/moveTo.ts';

declare global {
  interface Window {
    kubarium: Kubarium;
  }
}

/** Replaces the first visit's cluster with the scenario `default`, unless it has been used or chosen. */
async function openDefault({ seed }: Settings): Promise<void> {
  await session.started;
  const { profile } = useContextOf.getState();
  if (profile !== useContextOf.getInitialState().profile || workIn(profile)) return;
  if (linkOf(window.location) !== '') return;
  // The stored boot arrives while the question waits for the worker's second download.
  void session.prefetch([scenarioConfig('default', seed)]);
  const { config, commands } = await session.order({ ask: 'input' });
  const isMixed = JSON.stringify(config) === JSON.stringify(scenarioConfig(MIXED.id, config.seed));
  if (!isMixed || commands.some(({ command }) => isChange(command))) return;
  const paused = !usePlayback.getState().playing;
  // It is not awaited, so that a script's `pause()` reaches the worker before the clock moves.
  session
    .order({ ask: 'start', config: scenarioConfig('default', config.seed), paused })
    .catch(reportFailure);
}

/** Scripts rely on workers of equal size, so their calls wait, in order, for that cluster. */
function onDefaultCluster(settings: Settings): Kubarium {
  let opened: Promise<void> | undefined;
  const { ready, shown, keep, ...calls } = automation;
  const prepare = (): Promise<void> => (opened ??= openDefault(settings).catch(reportFailure));
  const waiting = waitingFor(prepare, calls);
  const kubectl: Kubarium['kubectl'] = (line) => {
    if (!opened) prefetchShell();
    return waiting.kubectl(line);
  };
  return { ready, shown, keep, ...waiting, kubectl };
}

/** During a move, calls and `ready` wait for the item to which it leads. */
function followingMoves({ ready, ...calls }: Kubarium): Kubarium {
  const get = () => ready.then(() => linkOpened).then(moveUnderWay);
  return Object.defineProperty(waitingFor(moveUnderWay, calls), 'ready', {
    get,
    enumerable: true,
  }) as Kubarium;
}

/** Puts the automation contract onto the window. */
export function installAutomation(settings: Settings, isPlainVisit: boolean): void {
  // An embedded experiment has no cluster for scripts.
  if (embedsExperiment(window.location)) return;
  const calls = isPlainVisit ? onDefaultCluster(settings) : automation;
  const api = followingMoves(calls);
  const follow = (open: OpenItem): void => {
    // Scripts cannot change an experiment, and must not reach the cluster behind it.
    if (open.item === 'experiment' && !isMoving(open)) Reflect.deleteProperty(window, 'kubarium');
    else if (window.kubarium !== api) window.kubarium = api;
  };
  follow(readOpenItem());
  useOpenItem.subscribe(follow);
}
