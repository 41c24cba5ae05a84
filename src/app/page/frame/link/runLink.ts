import { parseKey } from '../../../../protocol/keys.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { reportLinkProblems, setLinkFormOpen } from '../../../base/link/linkStore.ts';
import type { Link } from '../../../base/link/parseLink.ts';
import { parseLink } from '../../../base/link/parseLink.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster, useCluster } from '../../../base/stores/clusterStore.ts';
import { panelNamed } from '../../../base/stores/panels.ts';
import { findSelection, keyOfSelection } from '../../../base/stores/selectedKey.ts';
import { readTime, useTime } from '../../../base/stores/timeStore.ts';
import { openPanel } from '../../../base/stores/panelPlaces.ts';
import { select, useView } from '../../../base/stores/viewStore.ts';
import { want } from '../../../base/stores/wanted.ts';
import { openWhy } from '../../../base/stores/whyStore.ts';
import { podsToExplain } from './podsToExplain.ts';

/** Cluster time that controllers get to create what `select` names, µs. */
const SELECT_WAIT_US = 2e6;

/** How far the picture may be behind when the clock starts, µs. */
const DRAWN_LAG_US = 500_000;

/** Resolves when a condition on the page's rows or clock is true. */
function until(condition: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (!condition()) return;
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [useCluster.subscribe(check), useTime.subscribe(check)];
    check();
  });
}

async function selectWhenCreated(key: string): Promise<void> {
  want('link', key);
  const deadline = (await session.order({ ask: 'now' })) * 1000 + SELECT_WAIT_US;
  await until(() => findSelection(key) !== '' || readTime().now > deadline);
  if (findSelection(key) === '')
    reportLinkProblems([{ name: 'select', value: key, reason: 'absent' }]);
  else select(findSelection(key));
}

async function show(link: Link): Promise<void> {
  const tab = panelNamed(link.panel);
  if (tab) openPanel(tab);
  if (link.select !== '') await selectWhenCreated(link.select);
  // Again: in a narrow window a selection opens the inspector.
  if (tab) openPanel(tab);
  if (link.panel !== 'why') return;
  const pod = (): string | undefined => {
    const { kind, fullName } = parseKey(keyOfSelection(useView.getState().selected));
    return kind === 'Pod' ? fullName : podsToExplain(readCluster())[0];
  };
  await until(() => pod() !== undefined);
  openWhy({ key: pod()! }, pod()!);
}

/** Carries out the page's address. After a reload (`resumed`) the cluster already has its steps. */
export async function runLink(resumed: boolean): Promise<void> {
  const link = parseLink(window.location);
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
  void show(link);
}
