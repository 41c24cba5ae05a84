import type { SendOrder } from '../../../../protocol/orders.ts';
import type { MomentSlide } from '../Recording.ts';
import type { Action } from '../../lastAction/readAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { problemOf } from '../../lastAction/readDetails.ts';
import type { Suitable } from './suitablePicture.ts';
import { suitablePicture } from './suitablePicture.ts';
import { traitsOf } from '../../pictures/pictureTable.ts';
import { oneSpelling } from '../../../base/picture/oneSpelling.ts';

type Picture = MomentSlide['picture'];

/** What the teacher has done to the view since the previous slide. */
export interface ViewChoice {
  /** What the page showed when that slide was added. */
  readonly before: Picture | undefined;
  /** The tab of a view was clicked. */
  readonly isClicked: boolean;
}

/** The picture of a new slide. */
export interface Choice extends Omit<Suitable, 'alsoOn'> {
  /** It is not the picture that the page shows. */
  readonly isReplaced: boolean;
}

/** These hops are lit by themselves. At any other, the teacher is explaining the control plane. */
const PASSING_HOPS: readonly unknown[] = [undefined, 'failure', 'event', 'rejection'];
const NAMING_FIELDS = ['scene', 'view', 'show', 'inside', 'subject', 'access'];
const POINTING_FIELDS = ['select', 'namespace', 'focus'];
/** The map is clear enough with so many Pods. */
const FEW_PODS = 6;

const isSame = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one) === JSON.stringify(other);

function mainView(picture: Picture): 'map' | 'diagram' | undefined {
  const { drawsHops, drawsProblems, drawsOnlyWorkers } = traitsOf(picture);
  if (drawsOnlyWorkers || picture['system'] || !PASSING_HOPS.includes(picture['hop']))
    return undefined;
  return drawsProblems ? 'diagram' : drawsHops ? 'map' : undefined;
}

function isAboutAction(value: unknown, { keys, effects }: Action): boolean {
  const subject = [...keys, ...(effects?.subject ?? [])];
  return [value]
    .flat()
    .some((one) => subject.some((key) => key === one || key.split('/')[1] === one));
}

/** Drops a selection, a search or a request that has merely stayed since an earlier subject. */
function withoutStale(
  shown: Picture,
  action: Action,
  { before }: ViewChoice,
  { journey }: Partial<Suitable>,
): Picture {
  const isStale = (name: string): boolean =>
    name === 'stop'
      ? !journey &&
        action.what !== 'exec' &&
        action.what !== 'read' &&
        isSame(shown[name], before?.[name])
      : POINTING_FIELDS.includes(name) &&
        isSame(shown[name], before?.[name]) &&
        !isAboutAction(shown[name], action);
  return Object.fromEntries(Object.entries(shown).filter(([name]) => !isStale(name)));
}

/** Returns whether the teacher has opened a detailed picture for this slide, or has kept one open that shows the action. */
function isMeant(
  shown: Picture,
  action: Action,
  { before, isClicked }: ViewChoice,
  best: Suitable,
): boolean {
  // The picture of a rollout opens by itself.
  if (shown['scene'] === 'rollout') return isClicked || isAboutAction(shown['select'], action);
  if (
    shown['hop'] ||
    isClicked ||
    !NAMING_FIELDS.every((name) => isSame(shown[name], before?.[name]))
  )
    return true;
  if (action.what === 'read' && !best.access) return true;
  if (shown['show'] === 'access') return best.access !== undefined;
  if (shown['show'] === 'matrix')
    return action.keys.some((key) => key.startsWith('NetworkPolicy/'));
  const { subject } = oneSpelling(shown);
  return subject
    ? isAboutAction(subject, action)
    : best.journey !== undefined || action.what === 'load';
}

/** Returns whether a main view that the teacher has not chosen is as good as the best picture. */
function isAsGood(
  view: 'map' | 'diagram',
  best: Suitable,
  action: Action,
  details: Details,
): boolean {
  if (mainView(best.picture) !== 'diagram') return false;
  if (view === 'diagram') return best.alsoOn.includes(view);
  // The map draws no owners.
  if (best.picture['light']) return false;
  const own = details.application.namespaces.filter(({ system }) => !system);
  const pods = own.reduce((sum, { totals }) => sum + totals.pods, 0);
  const isPlain = action.keys.every((key) => /^(?:Pod|Deployment)\//.test(key));
  return (
    best.alsoOn.includes('map') && isPlain && pods <= FEW_PODS && !problemOf(action.keys, details)
  );
}

/** Returns the page's picture if it shows what the last action did, or else one that does. */
export async function choosePicture(
  shown: Picture,
  {
    action,
    details,
    choice,
  }: { action: Action | undefined; details: Details; choice: ViewChoice | undefined },
  order: SendOrder,
): Promise<Choice> {
  const best =
    action?.isNew && !action.effects?.isPending
      ? await suitablePicture(action, details, order)
      : undefined;
  const rollout =
    best?.rollout?.key === shown['select'] && shown['scene'] === 'rollout'
      ? best?.rollout
      : undefined;
  const kept = { picture: shown, rollout, isReplaced: false };
  if (!choice || !action || !best) return kept;
  const { alsoOn, ...replacement } = best;
  const replaced = { ...replacement, isReplaced: true };
  const view = mainView(shown);
  if (!view) return isMeant(shown, action, choice, best) ? kept : replaced;
  const picture = withoutStale(shown, action, choice, best);
  if (best.journey) return picture['stop'] ? { ...kept, picture } : replaced;
  const isPointed =
    picture['stop'] || (picture['select'] && !isAboutAction(picture['select'], action));
  if (
    isPointed ||
    (choice.isClicked && alsoOn.includes(view)) ||
    isAsGood(view, best, action, details)
  )
    return { ...kept, picture };
  // Without the control plane, the nodes have room for their Pods.
  const isSameView = view === 'map' && best.picture['show'] === 'workers';
  const { hop: _, ...still } = picture;
  return isSameView ? { ...kept, picture: { ...still, show: 'workers' } } : replaced;
}
