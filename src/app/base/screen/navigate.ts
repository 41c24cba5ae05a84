import { parseKey } from '../../../protocol/keys.ts';
import { handedIn } from '../session/handedIn.ts';
import { setAccessForm } from '../stores/accessForm.ts';
import {
  awaitPod,
  setFocus,
  setOpenedRollout,
  setUnfolded,
  showSubview,
} from '../stores/applicationStore.ts';
import { uniqueBeatNames } from '../stores/beatNames.ts';
import { director } from '../stores/Director.ts';
import { setInspectorTab } from '../stores/inspectorTab.ts';
import { showLargeView } from '../stores/largeView.ts';
import { can } from '../stores/permissions.ts';
import { beginTyping, openPanel } from '../stores/panelPlaces.ts';
import { setBackEnd } from '../stores/raceStore.ts';
import { showMatrix } from '../stores/reachStore.ts';
import { keyOfSelection } from '../stores/selectedKey.ts';
import { findSelection } from '../stores/findSelection.ts';
import { selectWhenThere } from '../stores/selectWhenThere.ts';
import {
  chooseNode,
  chooseParties,
  closeRules,
  openRules,
  setLeg,
  setServices,
  setTrafficTab,
} from '../stores/trafficTab.ts';
import {
  chooseChapter,
  chooseSection,
  drawNamespace,
  select,
  setDetails,
  setDockOpen,
  setJob,
  showView,
  unfoldSystem,
} from '../stores/viewStore.ts';
import { askForStrip, chooseWorkload } from '../stores/usersStore.ts';
import { closeWhy, openWhy } from '../stores/whyStore.ts';
import { currentScreen } from './currentScreen.ts';
import type { Screen } from './Screen.ts';
import { setTimeSettings } from '../stores/timeSettings.ts';
import { readCluster } from '../stores/clusterStore.ts';

/** Returns the whole key of an object whose name may be shortened, or '' if the page does not have it. */
const findKey = (key: string): string => keyOfSelection(findSelection(key, readCluster()));

function openSubview({ show, subject, cell }: Screen): void {
  if (show === 'matrix') {
    showMatrix(subject, cell || undefined);
    showSubview(show);
  } else if (show !== 'pod') showSubview(show, show === 'diagram' ? '' : subject);
  else if (findKey(subject)) showSubview(show, findKey(subject));
  else awaitPod(subject);
}

function selectObject({ select: key }: Screen): void {
  select(findSelection(key, readCluster()));
  selectWhenThere(findKey(key) || key);
}

function nameParties({ view, target: service, client }: Screen): void {
  chooseParties({ service, client }, view === 'traffic');
}

function openTable({ why }: Screen): void {
  if (why === '' || !can('seeCauses')) return closeWhy();
  const key = parseKey(findKey(why) || why).fullName;
  openWhy({ key }, key);
}

function openScene({ scene, beat, moment, about }: Screen): void {
  if (scene === '' || !can('seeCauses')) return director.scenes.close();
  director.scenes.reopen(
    () =>
      handedIn().recallScene(scene, {
        at: moment || undefined,
        select: findKey(about) || about || undefined,
      }),
    ({ beats }) => Math.max(0, uniqueBeatNames(beats).indexOf(beat)),
  );
}

/** How each field is shown, in this order: a selection may close the panel, and a panel the scene. */
const SETTERS: Readonly<Record<Exclude<keyof Screen, 'view'>, (screen: Screen) => void>> = {
  details: ({ details }) => setDetails(details),
  section: ({ section }) => chooseSection(section),
  chapter: ({ chapter }) => chooseChapter(chapter),
  namespace: ({ namespace }) => drawNamespace(namespace),
  system: ({ system }) => unfoldSystem(system),
  overview: ({ overview }) => showLargeView(overview, ''),
  show: openSubview,
  subject: openSubview,
  cell: openSubview,
  row: ({ row }) => setTimeSettings({ row }),
  lane: ({ lane }) => setTimeSettings({ lane }),
  closeup: ({ closeup }) => setTimeSettings({ closeup }),
  since: ({ since }) => setTimeSettings({ since }),
  table: ({ table }) => setTimeSettings({ table }),
  unfold: ({ unfold }) => unfold && setUnfolded(unfold, true),
  focus: ({ focus }) => setFocus(focus),
  rollout: ({ rollout }) => setOpenedRollout(rollout, { isPinned: true }),
  access: ({ access }) => setAccessForm(access),
  rules: ({ rules }) => (rules ? openRules() : closeRules()),
  node: ({ node }) => chooseNode(node),
  target: nameParties,
  client: nameParties,
  tab: ({ tab }) => setTrafficTab(tab),
  leg: ({ leg }) => setLeg(leg),
  services: ({ services }) => setServices(services || undefined),
  backend: ({ backend }) => setBackEnd(backend),
  select: selectObject,
  inspect: ({ inspect }) => setInspectorTab(inspect),
  workload: ({ workload }) => chooseWorkload(workload),
  users: ({ users }) => askForStrip(users),
  enlarged: ({ enlarged }) => (enlarged ? beginTyping() : setJob('build')),
  panel: ({ panel }) => (panel ? openPanel(panel) : setDockOpen(false)),
  why: openTable,
  scene: openScene,
  beat: openScene,
  moment: openScene,
  about: openScene,
};

/** Goes to a screen. Fields that are left out stay as they are. */
export function navigate(to: Partial<Screen>): void {
  // Naming the current view also brings it back from behind a panel.
  if (to.view) showView(to.view);
  const called = new Set<unknown>();
  for (const name of Object.keys(SETTERS) as (keyof typeof SETTERS)[]) {
    const [show, now] = [SETTERS[name], currentScreen()];
    if (!(name in to) || to[name] === now[name] || called.has(show)) continue;
    called.add(show);
    show({ ...now, ...to });
  }
  // Naming the current Service also keeps an earlier request to another out of the picture.
  if (to.target) nameParties(currentScreen());
}

let isBrowsing = false;

/** Goes to a screen of the browser's history. */
export function revisit(screen: Partial<Screen>): void {
  isBrowsing = true;
  try {
    navigate(screen);
  } finally {
    isBrowsing = false;
  }
}

/** Returns whether Back or Forward is changing the screen. A view that closes must then leave the cluster alone. */
export function isRevisiting(): boolean {
  return isBrowsing;
}
