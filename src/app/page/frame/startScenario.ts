import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { setClusterAside } from '../../panels/keep/setAside.ts';
import { followLink } from '../../panels/keep/tab.ts';
import { setShareState } from '../../panels/share/shareStore.ts';
import { showChangedBehavior } from '../../base/stores/changedBehavior.ts';
import { readSettings } from '../../base/link/readSettings.ts';
import { reportNoRoom } from '../../base/session/reportNoRoom.ts';
import { session } from '../../base/session/session.ts';
import { chooseNamespace } from '../../base/stores/contextStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import { replaceUrl } from '../../base/link/writeUrl.ts';
import { withScreen } from '../../base/link/screenUrl.ts';

/** Replaces the open cluster with another scenario's, which the URL then names. The old one is kept. */
export async function startScenario(id: string): Promise<void> {
  const undo = setClusterAside();
  if (!undo) return;
  const { href } = window.location;
  const url = new URL(href);
  url.searchParams.set('scenario', id);
  url.searchParams.delete('nodes');
  replaceUrl(withScreen(url, { details: useView.getState().details }));
  followLink();
  // These notes describe the cluster that is leaving.
  setShareState({ is: 'none' });
  showChangedBehavior(undefined);
  select('');
  chooseNamespace('default');
  const { seed } = readSettings(url.search);
  const paused = !usePlayback.getState().playing;
  try {
    await session.order({ ask: 'start', config: scenarioConfig(id, seed), paused });
  } catch (error) {
    if (!reportNoRoom(error)) throw error;
    undo();
    replaceUrl(href);
    followLink();
  }
}
