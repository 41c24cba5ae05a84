import type { Journey } from '../../../../protocol/journey.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { isAbout } from '../../../base/stores/problemKey.ts';
import { namespaceInKey } from '../../../views/application/diagram/layout/keys.ts';
import { stopKeys } from '../../../views/application/still/applicationQuestions.ts';
import { calloutName } from '../../../views/application/still/hiddenCallouts.ts';
import type { Action } from '../../lastAction/readAction.ts';
import { causingWrites } from '../../lastAction/readAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { workloadIn } from '../../lastAction/readDetails.ts';

/** Returns some keys with the workloads of the Services and Pods among them. */
function withWorkloads(keys: readonly string[], { application }: Details): string[] {
  const behind = application.namespaces
    .flatMap(({ services }) => services)
    .flatMap(({ key, workloads }) => (keys.includes(key) ? workloads : []));
  return [...keys, ...behind, ...keys.flatMap((key) => workloadIn(application, key)?.key ?? [])];
}

/** Returns whether an object has a problem itself, and does not just call something that has it. */
function hasProblem(key: string, problem: Finding, { application }: Details): boolean {
  return (
    isAbout({ ...problem, pods: [] }, key) ||
    Boolean(problem.alsoAt?.includes(key)) ||
    (problem.other === key && !workloadIn(application, key))
  );
}

/** Returns the problems that none of some objects has. Without objects, a slide shows the cluster as it is. */
export function problemsBesides(keys: readonly string[], details: Details): Finding[] {
  if (keys.length === 0) return [];
  const own = withWorkloads(keys, details);
  return details.problems.filter((one) => !own.some((key) => hasProblem(key, one, details)));
}

/** Returns the problems that a request has not met. One of the cluster itself can stop any request. */
export function problemsOffRoute(journey: Journey, details: Details): Finding[] {
  const route = [
    ...stopKeys(journey),
    ...journey.stops.flatMap(({ gate, field }) => [...(gate?.policies ?? []), field?.object ?? '']),
  ];
  const isOfCluster = ({ component, at }: Finding): boolean =>
    Boolean(component) || at.startsWith('Node/') || isSystem(namespaceInKey(at));
  const isBlocked = journey.stops.some(({ last }) => last);
  return problemsBesides(route.filter(Boolean), details).filter(
    (one) => !(isBlocked && isOfCluster(one)),
  );
}

/** A change of any other kind, such as a NetworkPolicy or a node, can break things anywhere. */
const OF_ONE_APPLICATION =
  /^(?:Pod|Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob|Service|ConfigMap|Secret)\//;

/** Returns whether an action could have caused a problem of an object that it was not aimed at. */
function canCause({ keys, effects, what }: Action, problem: Finding, { application }: Details) {
  const isLocal = (key: string) => OF_ONE_APPLICATION.test(key) && !isSystem(namespaceInKey(key));
  if (!effects || keys.length === 0 || !keys.every(isLocal)) return true;
  const { subject, written, deleted } = effects;
  const { object, at, other, pods } = problem;
  if ([object, at, other, ...pods].some((key) => subject.includes(key))) return true;
  if (what !== 'exec' && written.length + deleted.length === 0) return false;
  if (at.startsWith('Service/'))
    return keys.some((key) => namespaceInKey(key) === namespaceInKey(at));
  const workload = workloadIn(application, at);
  return (
    !workload ||
    workload.uses.some((one) => subject.includes(one.object)) ||
    application.calls.some(({ from }) => from === workload.key)
  );
}

/** Returns whether the previous slide had a problem, or an earlier command has changed what it depends on. */
function wasThere(problem: Finding, { changedBefore }: Action, before: readonly string[]): boolean {
  const { id, object, other } = problem;
  const isMissed = (key: string): boolean =>
    id === 'name-not-resolved' &&
    key.startsWith('Service/') &&
    parseKey(key).name === other.split('.')[0];
  return (
    before.includes(calloutName(problem)) ||
    changedBefore.some((key) => key === object || key === other || isMissed(key))
  );
}

/**
 * Returns whether the problem of another object is no result of an action. `before` are the problems of
 * the previous slide. Any other may be a result that the teacher did not expect.
 */
export function isUnrelated(
  problem: Finding,
  action: Action,
  details: Details,
  before: readonly string[] = [],
): boolean {
  return wasThere(problem, action, before) || (action.isNew && !canCause(action, problem, details));
}

/** Returns whether an object had a problem before an action updated it, and the update did not touch the cause. */
export function precedesUpdate(
  problem: Finding,
  action: Action,
  before: readonly string[] = [],
): boolean {
  const { written = [], created = [] } = action.effects ?? {};
  const { field, other, pods } = problem;
  const paths = written.flatMap(({ isDirect, fields }) =>
    isDirect ? fields.map(({ path }) => path) : [],
  );
  const isCause = (path: string): boolean =>
    path.startsWith('spec.template.') ||
    (field.length > 0 && path.startsWith(field.slice(0, 2).join('.')));
  if (paths.length === 0 || paths.some(isCause) || causingWrites(action, problem).length > 0)
    return false;
  const isCreated = (key: string): boolean => created.some((one) => one.key === key);
  if (isCreated(problem.object) || (pods.length > 0 && pods.every(isCreated))) return false;
  // Neither a label nor the number of replicas makes an existing Pod fail by itself.
  const isHarmless = paths.every((path) => /^metadata\.|^spec\.replicas$/.test(path));
  return (isHarmless && pods.length > 0 && !other) || wasThere(problem, action, before);
}
