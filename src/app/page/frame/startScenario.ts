import { scenarioConfig } from '../../../scenarios/scenarios.ts';
import { followLink } from '../../panels/keep/tab.ts';
import { readSettings } from '../../base/link/readSettings.ts';
import { reportNoRoom } from '../../base/session/reportNoRoom.ts';
import { session } from '../../base/session/session.ts';
import { chooseNamespace } from '../../base/stores/contextStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { select } from '../../base/stores/viewStore.ts';
import { keepLookInAddress } from './startLook.ts';

/** Begins the open profile anew with another scenario's cluster; the address then names it. */
export async function startScenario(id: string): Promise<void> {
  const { href } = window.location;
  const url = new URL(href);
  url.searchParams.set('scenario', id);
  window.history.replaceState(null, '', url);
  followLink();
  keepLookInAddress();
  select('');
  chooseNamespace('default');
  const { seed } = readSettings(url.search);
  const paused = !usePlayback.getState().playing;
  try {
    await session.order({ ask: 'start', config: scenarioConfig(id, seed), paused });
  } catch (error) {
    if (!reportNoRoom(error)) throw error;
    window.history.replaceState(null, '', href);
    followLink();
  }
}
