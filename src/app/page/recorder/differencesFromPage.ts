import { currentScreen } from '../../base/screen/currentScreen.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { faultsOf } from '../../views/traffic/race/faults.ts';
import { shownKept, useTraffic } from '../../views/traffic/view/trafficStore.ts';
import { shownChoices } from '../../base/screen/shownChoices.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

/** A slide keeps one expanded Namespace, and folds the rest as the diagram does by itself. */
function hasOwnFolding(): boolean {
  const choices = Object.values(useApplication.getState().unfolded);
  return choices.length > 1 || choices.includes(false);
}

function hasRaceFaults(): boolean {
  const traffic = useTraffic.getState();
  const target = traffic.parties?.target;
  return !!target && !!faultsOf(target, shownKept(traffic).requests);
}

/** Returns the ways in which a slide's picture will differ from what the page shows. Each has a remark. */
export function differencesFromPage(picture: Readonly<Record<string, unknown>>) {
  const { view, show, panel, enlarged, why } = currentScreen();
  const { selected, presenting } = useView.getState();
  const { large } = readCluster();
  const isMap = traitsOf(picture).drawsHops;
  const playsOnMap = view === 'cluster' && !large && !!useScene.getState().scene?.OnMap;
  const differs = {
    enlarged: picture['scene'] === 'schedule' && playsOnMap && !presenting,
    why: why !== '',
    inspector: selected !== '' && why === '' && !presenting,
    history: panel === 'timeline' || panel === 'sequence',
    lessons: panel === 'lessons',
    terminal: enlarged,
    overview: isMap && large,
    mapCallouts: isMap && useProblems.getState().some(({ component }) => component),
    folding: view === 'application' && show === 'diagram' && hasOwnFolding(),
    raceFigures: picture['view'] === 'race' && !!shownChoices()?.figures,
    raceFaults: picture['view'] === 'race' && hasRaceFaults(),
  };
  return (Object.keys(differs) as (keyof typeof differs)[]).filter((name) => differs[name]);
}
