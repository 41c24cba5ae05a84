import type { Journey } from '../../../../protocol/journey.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { isAbout } from '../../../base/stores/problemStore.ts';
import { namespaceInKey } from '../../../views/application/diagram/layout/keys.ts';
import { stopKeys } from '../../../views/application/still/applicationQuestions.ts';
import { calloutName } from '../../../views/application/still/hiddenCallouts.ts';
import type { Action } from './readAction.ts';
import type { Details } from './readDetails.ts';
import { workloadIn } from './readDetails.ts';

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

/**
 * Returns whether a problem was there before an action: the previous slide had it, or an earlier update
 * has caused it. Any other may be a result of the action that the teacher did not expect.
 */
export function isOlder(problem: Finding, action: Action, before: readonly string[] = []): boolean {
  return before.includes(calloutName(problem)) || action.updatedBefore.includes(problem.object);
}
