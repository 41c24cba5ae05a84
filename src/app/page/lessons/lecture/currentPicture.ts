import type { PictureFields } from '../../../../lessons/lecture/picture.ts';
import type { ViewChoices } from '../../../../protocol/viewChoices.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { useRequest } from '../../../views/application/request/requestStore.ts';
import { hasPicture } from '../../../views/traffic/legs/legStates.ts';
import { useTraffic } from '../../../views/traffic/view/trafficStore.ts';
import { uniqueBeatNames } from '../../../base/stores/beatNames.ts';
import { currentScreen } from '../../../base/screen/currentScreen.ts';
import type { Screen } from '../../../base/screen/Screen.ts';
import { shownChoices } from '../../../base/screen/shownChoices.ts';
import { FIRST_SCREEN } from '../../../base/screen/screenFields.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useDiagram } from '../../../views/application/diagram/diagramStore.ts';
import { matchesOf } from '../../../views/application/diagram/matches.ts';

const SCENE_OF_LEG = { name: 'lookup', service: 'request', network: 'network' } as const;

function openScene({ scene, beat, moment, about }: Screen, now: number): PictureFields | undefined {
  if (scene === '') return undefined;
  const ago = moment === 0 ? undefined : `${Math.max(0, Math.round(now - moment)) / 1e6}s`;
  return { kind: 'scene', scene, beat, select: about, ago };
}

/** Returns the card that is enlarged in the diagram, or else what Find has found. */
function soughtKeys(): string[] | undefined {
  const { opened, query } = useDiagram.getState();
  const { facts } = useApplication.getState();
  const keys = opened ? [opened] : facts && matchesOf(facts, query);
  return keys?.length ? keys : undefined;
}

function choicesOf({ view, show }: Screen): ViewChoices | undefined {
  const running = view === 'application' && show === 'service' ? useForwards.getState() : [];
  const forwards = running.map(({ pod, localPort, podPort }) => ({ pod, localPort, podPort }));
  return forwards.length > 0 ? { ...shownChoices(), forwards } : shownChoices();
}

function application(screen: Screen): PictureFields {
  const { show, subject, access, cell, rollout, unfold, select } = screen;
  const view = { kind: 'tour', view: 'application' } as const;
  if (show === 'pod') return { ...view, inside: subject };
  if (show === 'matrix')
    return {
      ...view,
      show,
      namespace: subject,
      ...(cell && { cell: { from: cell.from, to: cell.to } }),
    };
  if (show === 'time') {
    const { row, lane, closeup, since, table } = screen;
    return { ...view, show, subject, row, lane: lane || undefined, closeup, since, table };
  }
  // When the lecture is played, its Service may get another uid.
  if (show === 'service') return { ...view, show, subject: subject.replace(/@.*/, '') };
  if (show !== 'diagram') return { ...view, show, subject, ...(show === 'access' && { access }) };
  if (rollout) return { kind: 'scene', scene: 'rollout', beat: 'last', select: rollout };
  const { journey, stop } = useRequest.getState();
  return {
    ...view,
    namespace: unfold,
    select,
    focus: soughtKeys(),
    stop: journey?.stops[stop] && stop + 1,
  };
}

function traffic({ tab, leg, services, rules, backend }: Screen): PictureFields {
  const { whole, quick, later, series, parties, request, setting } = useTraffic.getState();
  const { target, client } = parties ?? {};
  const select = target && `Service/${target.namespace}/${target.name}`;
  const node = (request?.setting ?? setting)?.node.name;
  if (tab === 'race')
    return {
      kind: 'tour',
      view: 'race',
      services,
      ...(backend !== FIRST_SCREEN.backend && { backend }),
    };
  if (tab === 'load') return { kind: 'tour', view: 'load', select };
  if (rules) return { kind: 'tour', view: 'rules', select: node && `Node/${node}` };
  if (!whole || !hasPicture(whole, leg))
    return { kind: 'tour', view: 'path', select, client, services };
  const { owner, scene, beat } = useScene.getState();
  return {
    kind: 'scene',
    scene: SCENE_OF_LEG[leg],
    beat: owner === 'path' && scene && !quick ? uniqueBeatNames(scene.beats)[beat] : 'last',
    ...(leg === 'service' && { services, later, tally: series.size }),
  };
}

function openView(screen: Screen): PictureFields {
  const { view, panel, select, details, namespace, system } = screen;
  if (panel === 'controlplane') return { kind: 'tour', view: panel };
  if (view === 'application') return application(screen);
  if (view === 'traffic') return traffic(screen);
  return { kind: 'tour', select, namespace, details, system: details && system };
}

/** Returns the fields of a step that draws the current screen and its request, as one slide. `now` is the slide's moment, µs. */
export function currentPicture(now = readTime().now): PictureFields {
  const screen = currentScreen();
  const picture = openScene(screen, now) ?? openView(screen);
  const fields = Object.entries({ ...picture, choices: choicesOf(screen) });
  return Object.fromEntries(fields.filter(([, value]) => value)) as PictureFields;
}
