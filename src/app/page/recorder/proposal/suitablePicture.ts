import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { RuleName } from '../../../../protocol/effects.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { readJourney } from '../../../views/application/still/readJourney.ts';
import type { MomentSlide } from '../Recording.ts';
import type { AccessAnswer } from './accessQuestion.ts';
import { readAccessAnswer } from './accessQuestion.ts';
import { placementOf } from './describePlacement.ts';
import { newUses } from '../../lastAction/describeRelations.ts';
import { isRollback } from '../../lastAction/nameAction.ts';
import type { Action } from '../../lastAction/readAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { podOf, problemOf, workloadIn } from '../../lastAction/readDetails.ts';
import { traitsOf } from '../../pictures/pictureTable.ts';
import type { SuitedPicture } from '../../../views/application/problems/pictureOf.ts';
import { suitedPictures } from '../../../views/application/problems/pictureOf.ts';

/** The picture that shows an action best, with what its text needs. */
export interface Suitable {
  readonly picture: MomentSlide['picture'];
  /** Which of the two main views show the action too, though less well. */
  readonly alsoOn: readonly ('map' | 'diagram')[];
  readonly access?: AccessAnswer | undefined;
  readonly rollout?: Rollout | undefined;
  readonly journey?: Journey | undefined;
}

const DIAGRAM = { kind: 'tour', view: 'application' };
const WORKERS = { kind: 'tour', show: 'workers' };

const NODE_RULES: ReadonlySet<RuleName> = new Set(['priority', 'nodeSelector', 'taint', 'room']);
/** The map draws the Pods of these kinds, and nothing else. */
const WITH_PODS = /^(?:Pod|Deployment|ReplicaSet|StatefulSet|Job)\//;
const IN_DIAGRAM =
  /^(?:Pod|Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob|Service|Ingress|Gateway|HTTPRoute|NetworkPolicy|ConfigMap|Secret|PersistentVolumeClaim|HorizontalPodAutoscaler|PodDisruptionBudget|ResourceQuota|LimitRange|Namespace)\//;
const ASKS_FOR_PLACES =
  /\bnodes?\b|\bno\b|wide|kube-system|\s-A\b|--all-namespaces|^(?!kubectl|k )/;
const NAMES_REPLICA_SETS = /[\s,](?:rs|replicasets?|all)(?:[\s,/]|$)/;
/** Matches a command that sends a request. */
export const HTTP_CLIENT = /(?:^|[\s/])(?:curl|wget)\s/;

function isAboutNodes({ keys, effects, what }: Action, details: Details): boolean {
  if (keys.some((key) => key.startsWith('Node/'))) return true;
  if (what === 'exec' || what === 'read' || what === 'DELETE') return false;
  const [first] = effects?.rulings ?? [];
  if (first && NODE_RULES.has(first.rule)) return true;
  if (first?.outcome === 'refused')
    return first.subject.attempt === 'schedule' && problemOf(keys, details)?.id === 'no-node-fits';
  const pod = podOf(keys[0] ?? '', details);
  const isPinned = (key: string): boolean => key.startsWith('DaemonSet/');
  return keys.some(isPinned) || (pod !== undefined && placementOf(pod) !== undefined);
}

/** Returns the key of a Pod that fits on no node because of where other Pods are, which the map does not draw. */
function crowdedOutPod({ keys, effects }: Action, { pods }: Details): string | undefined {
  const [first] = effects?.rulings ?? [];
  if (first?.rule !== 'other' || first.subject.attempt !== 'schedule') return undefined;
  const { key } = first.subject;
  const isWaiting = pods.has(key) && !pods.get(key)?.spec?.nodeName;
  const isAboutPods = first.found.podRule !== undefined;
  return isWaiting && isAboutPods && !keys.some((one) => one.startsWith('Node/')) ? key : undefined;
}

/** Returns whether a container was killed at its memory limit, for which the map has a meter. */
function exceedsMemoryLimit({ keys }: Action, details: Details): boolean {
  const problem = problemOf(keys, details);
  const pod = problem?.id === 'out-of-memory' ? podOf(problem.pods[0] ?? '', details) : undefined;
  return pod?.spec?.containers?.some(({ resources }) => resources?.limits?.['memory']) ?? false;
}

/** Returns the key of the ReplicaSet of a new Deployment, if the action is about nothing else. */
function firstReplicaSet({ keys, effects }: Action, details: Details): string | undefined {
  const [key = '', ...others] = keys;
  const { created = [], rulings = [] } = effects ?? {};
  const isNew = key.startsWith('Deployment/') && created.some((one) => one.key === key);
  if (!isNew || others.length > 0 || rulings.length > 0 || problemOf(keys, details))
    return undefined;
  const { namespace, ownerReferences: [owner] = [] } = podOf(key, details)?.metadata ?? {};
  // The chain of owners has no Namespace, configuration or storage.
  const isPlain = namespace === 'default' && !workloadIn(details.application, key)?.uses.length;
  return isPlain && owner ? `ReplicaSet/${namespace}/${owner.name}` : undefined;
}

function hasParts({ spec }: Pod): boolean {
  const { containers = [], initContainers = [], volumes = [] } = spec ?? {};
  return containers.length + initContainers.length > 1 || volumes.some(({ emptyDir }) => emptyDir);
}

/** Returns the inside of a Pod whose containers are what an action is about. */
function openedPod({ keys, effects, what }: Action, details: Details): SuitedPicture | undefined {
  if (problemOf(keys, details)) return undefined;
  const [key = ''] = keys;
  const isCreated = effects?.created.some((one) => one.key === key && one.isDirect);
  const isAlone = keys.every(
    (other) => other === key || /^(?:ConfigMap|Secret|Namespace)\//.test(other),
  );
  const pod = (isCreated && isAlone) || what === 'exec' ? podOf(key, details) : undefined;
  const { namespace, name } = pod?.metadata ?? {};
  return pod && hasParts(pod) ? { show: 'pod', subject: `Pod/${namespace}/${name}` } : undefined;
}

/** Returns the subview that suits an action's problem, or else all that it has written besides one workload. */
function suitedSubview(
  { keys, what, rejection }: Action,
  details: Details,
): SuitedPicture | undefined {
  if (rejection || what === 'DELETE') return undefined;
  const problem = problemOf(keys, details);
  // A time axis would have the whole class on it, and not just this action.
  if (problem) return suitedPictures(problem).find((one) => !traitsOf(one).hasTimeAxis);
  const [first, ...others] = keys
    .filter((key, index) => index > 0 || !WITH_PODS.test(key))
    .map((key) => suitedPictures(key)[0]);
  return others.every((one) => one?.show === first?.show) ? first : undefined;
}

/** Returns the rollout that an action has begun, unless the action is about a workload's configuration. */
async function begunRollout({ effects, changes }: Action, details: Details, order: SendOrder) {
  const { written = [], rulings = [], release } = effects ?? {};
  const isOfTemplate = ({ path }: { path: string }): boolean => path.startsWith('spec.template.');
  const { key, fields = [] } =
    written.find((one) => one.isDirect && one.fields.some(isOfTemplate)) ?? {};
  const isVersion = fields.some(({ name }) => name === 'image' || name === 'restartedAt');
  if (!key || release || rulings.some(({ outcome }) => outcome === 'refused')) return undefined;
  if (!isVersion && !changes.some(isRollback)) return undefined;
  const rollout = workloadIn(details.application, key) && (await order({ ask: 'rollout', key }));
  return rollout?.from.length ? rollout : undefined;
}

/** Returns the request that an action has sent. */
async function sentRequest({ what, changes }: Action, order: SendOrder) {
  const words = changes.flatMap((one) =>
    one.do === 'traffic' ? one.command : one.do === 'request' ? (one.query?.['command'] ?? []) : [],
  );
  if ((what !== 'exec' && what !== 'traffic') || !HTTP_CLIENT.test(words.join(' ')))
    return undefined;
  const journey = await readJourney(order).catch(() => undefined);
  // A command that has sent no packet leaves an older request as the newest.
  return journey && words.join(' ').includes(journey.host.replace(/:\d+$/, ''))
    ? journey
    : undefined;
}

/** Returns the picture that shows what an action did; undefined if none is better than another. */
export async function suitablePicture(
  action: Action,
  details: Details,
  order: SendOrder,
): Promise<Suitable | undefined> {
  const access = await readAccessAnswer(action, order);
  if (access) {
    const picture = { ...DIAGRAM, show: 'access', subject: access.subject, access: access.access };
    return { picture, access, alsoOn: action.rejection ? ['map', 'diagram'] : [] };
  }
  const journey = await sentRequest(action, order);
  if (journey) return { picture: { ...DIAGRAM, stop: journey.stops.length }, journey, alsoOn: [] };
  const rollout = await begunRollout(action, details, order);
  if (rollout) {
    const picture = { kind: 'scene', scene: 'rollout', beat: 'last', select: rollout.key };
    return { picture, rollout, alsoOn: ['map', 'diagram'] };
  }
  const select = crowdedOutPod(action, details);
  if (select)
    return { picture: { kind: 'scene', scene: 'schedule', beat: 'last', select }, alsoOn: ['map'] };
  if (exceedsMemoryLimit(action, details)) return { picture: WORKERS, alsoOn: ['map', 'diagram'] };
  if (isAboutNodes(action, details)) return { picture: WORKERS, alsoOn: ['map'] };
  const subview = suitedSubview(action, details) ?? openedPod(action, details);
  if (subview) return { picture: { ...DIAGRAM, ...subview }, alsoOn: ['diagram'] };
  const { keys, effects, what } = action;
  if (what === 'read')
    return ASKS_FOR_PLACES.test(action.line)
      ? undefined
      : { picture: DIAGRAM, alsoOn: ['map', 'diagram'] };
  if (!keys.some((key) => IN_DIAGRAM.test(key))) return undefined;
  const replicaSet = firstReplicaSet(action, details);
  // Pointed at a ReplicaSet, the diagram draws the chain of owners.
  if (replicaSet)
    return {
      picture: { ...DIAGRAM, light: [replicaSet] },
      alsoOn: NAMES_REPLICA_SETS.test(action.lastLine) ? [] : ['map', 'diagram'],
    };
  const hasOnlyPods =
    keys.every((key) => WITH_PODS.test(key)) &&
    !effects?.rulings.length &&
    newUses(action, details.application).length === 0;
  return { picture: DIAGRAM, alsoOn: hasOnlyPods ? ['map', 'diagram'] : ['diagram'] };
}
