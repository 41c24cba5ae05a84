import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { reportLinkProblems, setLinkFormOpen } from '../../../base/link/linkStore.ts';
import type { Link } from '../../../base/link/parseLink.ts';
import { parseLink } from '../../../base/link/parseLink.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster, useCluster } from '../../../base/stores/clusterStore.ts';
import { findSelection } from '../../../base/stores/findSelection.ts';
import { readTime, useTime } from '../../../base/stores/timeStore.ts';
import { select } from '../../../base/stores/viewStore.ts';
import { want } from '../../../base/stores/wanted.ts';
import { podsToExplain } from './podsToExplain.ts';
import { useShare } from '../../../panels/share/shareStore.ts';
import { automation } from '../../../base/session/automation.ts';
import { currentScreen } from '../../../base/screen/currentScreen.ts';
import { navigate } from '../../../base/screen/navigate.ts';
import { isPodKey } from '../../../base/screen/screenCodec.ts';
import { FIRST_SCREEN } from '../../../base/screen/screenFields.ts';
import { screenOfUrl } from '../../../base/link/screenUrl.ts';
import type { Screen } from '../../../base/screen/Screen.ts';
import { useVisit } from '../../../base/stores/visitStore.ts';
import { withCounterparts } from '../../../../engine/api/counterparts.ts';

/** Cluster time that controllers get to create what `select` names, µs. */
const SELECT_WAIT_US = 2e6;

/** How far the picture may be behind when the clock starts, µs. */
const DRAWN_LAG_US = 500_000;

/** Resolves when a condition on the page's rows, clock or replay is true. */
function until(condition: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (!condition()) return;
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [useCluster, useTime, useShare].map((store) => store.subscribe(check));
    check();
  });
}

async function selectWhenCreated(key: string): Promise<void> {
  want('link', key);
  const deadline = (await session.order({ ask: 'now' })) * 1000 + SELECT_WAIT_US;
  await until(() => findSelection(key, readCluster()) !== '' || readTime().now > deadline);
  if (findSelection(key, readCluster()) === '')
    reportLinkProblems([{ name: 'select', value: key, reason: 'absent' }]);
  else select(findSelection(key, readCluster()));
}

/** Resolves once a shared or saved run has been replayed. Reaching its last moment closes any scene. */
async function untilReplayed(): Promise<void> {
  await until(() => useShare.getState().state.is !== 'repeating');
  if (useVisit.getState().restored > 0) await session.order({ ask: 'arrive' });
  await automation.shown();
}

/** `panel=why` explains the selected Pod, or else the one that needs it most. */
function podToExplain(): string {
  const { select: key } = currentScreen();
  const [first] = podsToExplain(readCluster());
  return isPodKey(key) ? key : first ? `Pod/${first}` : '';
}

/** Opens what a link shows over its view. */
async function show(link: Link, screen: Screen): Promise<void> {
  const { panel, enlarged, why, scene, beat, moment, about } = screen;
  const panels = { ...(enlarged && { enlarged }), ...(panel && { panel }) };
  navigate(panels);
  if (link.select !== '') await selectWhenCreated(link.select);
  // Again: in a narrow window a selection opens the inspector.
  navigate(panels);
  const wasRepeating = useShare.getState().state.is === 'repeating';
  if (why || scene) await untilReplayed();
  const { state } = useShare.getState();
  // Another cluster has taken the place of the link's.
  if (wasRepeating && state.is === 'none') return;
  const names = state.is === 'differs' ? state.names : {};
  if (why) navigate({ why: withCounterparts(why, names) });
  if (scene) navigate({ scene, beat, moment, about: withCounterparts(about, names) });
  if (link.panel !== 'why') return;
  await until(() => podToExplain() !== '');
  navigate({ why: podToExplain() });
}

/** Carries out the page's address. After a reload (`resumed`) the cluster already has its steps. */
export async function runLink(resumed: boolean): Promise<void> {
  const link = parseLink(window.location);
  const screen = { ...FIRST_SCREEN, ...screenOfUrl(window.location) };
  setLinkFormOpen(link.panel === 'links');
  reportLinkProblems(link.problems);
  await session.started;
  if (!resumed && link.steps.length > 0) {
    const code = await fetchClicked(() => import('./runSteps.ts'));
    reportLinkProblems((await code?.runSteps(link.steps)) ?? []);
    // The result is drawn while the clock is paused; Story pace would replay what `wait` skipped.
    const now = (await session.order({ ask: 'now' })) * 1000;
    await until(() => readTime().now > now - DRAWN_LAG_US);
  }
  // The user may have opened the course page while the cluster was being restored.
  if (resumed && screen.panel !== 'lessons' && currentScreen().panel === 'lessons') return;
  void show(link, screen);
}
