import { calloutName } from '../../../views/application/still/hiddenCallouts.ts';
import { isAbout } from '../../../base/stores/problemStore.ts';
import type { MomentSlide } from '../Recording.ts';
import type { Details } from './readDetails.ts';

/** Returns the names of the problems that have nothing to do with the keys of a slide's action. */
export function unrelatedProblems(
  named: readonly string[],
  { select, stop }: MomentSlide['picture'],
  { application, problems }: Details,
): readonly string[] {
  // Such a slide is a look at the cluster as it is.
  if (named.length === 0 && !stop) return [];
  const behind = application.namespaces
    .flatMap(({ services }) => services)
    .flatMap(({ key, workloads }) => (named.includes(key) ? workloads : []));
  const keys = [...named, ...behind, ...(typeof select === 'string' ? [select] : [])];
  return (
    problems
      // An error may be why a request has failed.
      .filter(({ tone }) => !stop || tone !== 'red')
      .filter((one) => !keys.some((key) => isAbout(one, key) || one.other === key))
      .map(calloutName)
  );
}
