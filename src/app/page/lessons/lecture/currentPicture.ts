import type { PictureFields } from '../../../../lessons/lecture/picture.ts';
import { SCENE_NAMES } from '../../../../protocol/sceneNames.ts';
import { useAccessShown } from '../../../base/stores/accessShown.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { keyOfSelection } from '../../../base/stores/selectedKey.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useApplication } from '../../../views/application/applicationStore.ts';
import { useReach } from '../../../views/application/reach/reachStore.ts';
import { useRequest } from '../../../views/application/request/requestStore.ts';
import { hasPicture } from '../../../views/traffic/legs/legStates.ts';
import { useTraffic } from '../../../views/traffic/view/trafficStore.ts';
import { uniqueBeatNames } from './beatNames.ts';
import { useAccessForm } from '../../../panels/access/accessForm.ts';

const SCENE_OF_LEG = { name: 'lookup', service: 'request', network: 'network' } as const;

function selection(): string {
  const key = keyOfSelection(useView.getState().selected);
  // Of a deleted object only the uid is left.
  return key.includes('/') ? key : '';
}

function openScene(now: number): PictureFields | undefined {
  const { owner, scene, beat } = useScene.getState();
  const name = SCENE_NAMES.find((one) => one === scene?.kind);
  if (owner !== 'scene' || !scene || !name) return undefined;
  const { at, select } = scene.origin ?? {};
  const ago = at === undefined ? undefined : `${Math.max(0, Math.round(now - at)) / 1e6}s`;
  return { kind: 'scene', scene: name, beat: uniqueBeatNames(scene.beats)[beat], select, ago };
}

function application(): PictureFields {
  const { pod, rollout, shows, unfolded } = useApplication.getState();
  const view = { kind: 'tour', view: 'application' } as const;
  if (pod) return { ...view, inside: pod };
  if (useAccessShown.getState())
    return { ...view, show: 'access', access: useAccessForm.getState() };
  if (shows === 'reach') {
    const { namespace, cell } = useReach.getState();
    return { ...view, show: 'matrix', namespace, cell: cell && { from: cell.from, to: cell.to } };
  }
  if (rollout) return { kind: 'scene', scene: 'rollout', beat: 'last', select: rollout };
  const { journey, stop } = useRequest.getState();
  const namespace = Object.keys(unfolded).findLast((name) => unfolded[name]);
  return { ...view, namespace, select: selection(), stop: journey?.stops[stop] && stop + 1 };
}

function traffic(): PictureFields {
  const { tab, leg, services, rules } = useTrafficTab.getState();
  const { whole, quick, later, series, parties, request, setting } = useTraffic.getState();
  const { target } = parties ?? {};
  const select = target && `Service/${target.namespace}/${target.name}`;
  const node = (request?.setting ?? setting)?.node.name;
  if (tab === 'race') return { kind: 'tour', view: 'race', services };
  if (tab === 'load') return { kind: 'tour', view: 'load', select };
  if (rules) return { kind: 'tour', view: 'rules', select: node && `Node/${node}` };
  if (!whole || !hasPicture(whole, leg)) return { kind: 'tour', view: 'path', select, services };
  const { owner, scene, beat } = useScene.getState();
  return {
    kind: 'scene',
    scene: SCENE_OF_LEG[leg],
    beat: owner === 'path' && scene && !quick ? uniqueBeatNames(scene.beats)[beat] : 'last',
    ...(leg === 'service' && { services, later, tally: series.size }),
  };
}

function openView(): PictureFields {
  const { view, inPlace, details, namespace, system } = useView.getState();
  if (inPlace === 'controlplane') return { kind: 'tour', view: inPlace };
  if (view === 'application') return application();
  if (view === 'traffic') return traffic();
  return { kind: 'tour', select: selection(), namespace, details, system: details && system };
}

/** Returns the fields of a step that draws what the page shows, as one slide. `now` is the slide's moment, µs. */
export function currentPicture(now = readTime().now): PictureFields {
  const fields = Object.entries(openScene(now) ?? openView());
  return Object.fromEntries(fields.filter(([, value]) => value)) as PictureFields;
}
