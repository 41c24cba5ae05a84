import { beginVisit } from '../../panels/keep/beginVisit.ts';
import { fetchClicked, fetchLate } from '../../base/kit/fetchLate.ts';
import type { Settings } from '../../base/link/readSettings.ts';
import { forNewCluster } from '../../base/link/readSettings.ts';
import { codeInAddress } from '../../base/link/shareAddress.ts';
import { followProblems } from '../../base/session/followProblems.ts';
import { followRejections } from '../../panels/editor/apply/followRejections.ts';
import { session } from '../../base/session/session.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { setPlaying } from '../../base/stores/playback.ts';
import { showPace } from '../../base/stores/viewStore.ts';
import { useVisit } from '../../base/stores/visitStore.ts';
import { connectDirector } from './connectDirector.ts';
import { requestFrames, restWhenIdle } from './rest.ts';
import { linkedConfig } from '../../base/link/linkedConfig.ts';
import { DESTINATIONS, classifyUrl } from '../../base/link/destinations.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';

/** Replays the share code in the address. Returns false when there is none, or it is damaged. */
async function openCode(): Promise<boolean> {
  const code = codeInAddress(window.location.hash);
  if (code === undefined) return false;
  const shared = await fetchClicked(() => import('../../panels/share/openShared.ts'));
  return shared?.openShared(code) ?? false;
}

/** Shows the cluster of `kubarium serve`; this code is loaded only then. */
async function connectLive(token: string): Promise<void> {
  const live = await fetchClicked(() => import('../../base/session/LiveConnection.ts'));
  if (live) new live.LiveConnection(token).start();
}

/** Loads the code for large clusters with the first of them. */
function awaitLargeCluster(): void {
  const stop = useCluster.subscribe(({ large }) => {
    if (!large) return;
    stop();
    void fetchClicked(() => import('../../base/session/followOverview.ts')).then((m) =>
      m?.followOverview(),
    );
  });
}

let boots: Promise<void> | undefined;

/** Resolves once the worker has requested its large files, which HTTP/1.1 would queue behind an item's small ones. */
export async function requestBoots({ scenario, seed, live }: Settings): Promise<void> {
  const { boot } = DESTINATIONS[classifyUrl(window.location).destination];
  if (!boot || live !== '') return;
  await (boots ??= session.prefetch([scenarioConfig(boot, 1), scenarioConfig(scenario, seed)]));
  fetchLate(() => import('./link/runLink.ts')).catch(() => undefined);
}

async function start(settings: Settings): Promise<void> {
  const { paused, pace, embed, live } = forNewCluster(settings);
  if (live === '') session.startWorker();
  connectDirector();
  awaitLargeCluster();
  void session.started.then(followProblems);
  followRejections();
  showPace(pace);
  const shared = codeInAddress(window.location.hash) !== undefined;
  if (live !== '') await connectLive(live);
  else await requestBoots(settings);
  const begun = live !== '' || (embed === '' && (await beginVisit(settings, shared)));
  if (!begun && !(await openCode())) {
    void session.order({ ask: 'start', config: await linkedConfig(settings), paused, pace });
    if (paused) setPlaying(false);
  }
  restWhenIdle();
  for (const type of ['pointerup', 'keydown']) {
    window.addEventListener(type, () => session.renders.pressed(), true);
  }
  window.addEventListener('hashchange', () => void openCode());
}

/** Replaces a worker that hangs. It goes on with the stored clusters, or else with a new one. */
export async function restartCluster(settings: Settings): Promise<void> {
  const { pace } = settings;
  const { resume } = useVisit.getState();
  session.endWorker();
  if (resume) await resume();
  else {
    await session.order({ ask: 'start', config: await linkedConfig(settings), pace });
    setPlaying(true);
  }
  requestFrames();
}

let starting: Promise<void> | undefined;

/** Continues an earlier visit, or starts a shared run or a new cluster. Later calls wait for the first. */
export function startCluster(settings: Settings): Promise<void> {
  return (starting ??= start(settings));
}
