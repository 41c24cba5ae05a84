import type { PictureFields } from '../../../course/lessons/lecture/picture.ts';
import type { Picture } from '../../base/picture/PictureEntry.ts';
import { currentScreen } from '../../base/screen/currentScreen.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { shownChoices } from '../../base/screen/shownChoices.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import { hasPicture } from '../../views/traffic/legs/legStates.ts';
import { useTraffic } from '../../views/traffic/view/trafficStore.ts';
import { loadedEntry, loadEntry } from '../pictures/pictureTable.ts';

const SCENE_OF_LEG = { name: 'lookup', service: 'request', network: 'network' } as const;

/** Returns the fields that name the picture on a screen. */
function namingFields({ scene, panel, view, show, rollout, tab, rules, leg }: Screen) {
  if (scene) return { scene };
  if (panel === 'controlplane') return { view: panel };
  if (view === 'cluster') return {};
  if (view === 'application')
    return show !== 'diagram' ? { view, show } : rollout ? { scene: 'rollout' } : { view };
  if (tab !== 'path' || rules) return { view: tab === 'path' ? 'rules' : tab };
  const { whole } = useTraffic.getState();
  return whole && hasPicture(whole, leg) ? { scene: SCENE_OF_LEG[leg] } : { view: tab };
}

const namedBy = (screen: Screen) => ({ view: 'cluster', ...namingFields(screen) }) as Picture;

/** Loads the definition that `currentPicture` needs. */
export const loadCurrentPicture = () => loadEntry(namedBy(currentScreen()));

/** Returns whether that definition is there. */
export const isCurrentLoaded = (): boolean => !!loadedEntry(namedBy(currentScreen()));

/** Returns the fields of a step that draws the current screen and its request, as one slide. `now` is the slide's moment, µs. */
export function currentPicture(now = readTime().now): PictureFields {
  const screen = currentScreen();
  const naming = namingFields(screen);
  const own = loadedEntry(namedBy(screen))!.current?.(screen, now);
  const fields = {
    kind: 'scene' in naming ? 'scene' : 'tour',
    ...naming,
    choices: shownChoices(),
    ...own,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value)) as PictureFields;
}
