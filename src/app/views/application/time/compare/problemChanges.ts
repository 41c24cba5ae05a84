import { parseKey } from '../../../../../protocol/keys.ts';
import type { Finding } from '../../../../../protocol/problems.ts';
import { problemKey } from '../../../../base/stores/problemKey.ts';
import type { Edit } from './Edit.ts';
import { CLIENT } from './steadyLoad.ts';

/** What an edit does to the problems. `untested` ones are in the user's cluster, but in neither copy. */
export type ProblemChanges = Readonly<
  Record<'added' | 'gone' | 'remaining' | 'untested', readonly Finding[]>
>;

type Versions = Pick<Edit, 'applied' | 'edited'>;

/** A problem stays the same if its field moves in a list, or gets another wrong value. */
const looseKey = ({ id, object, field }: Finding): string =>
  [id, object, ...field.filter((step) => typeof step === 'string')].join(' ');

/** The comparison itself adds a client, and may power off a node. */
const isUsersOwn = ({ component, object, at, other }: Finding): boolean =>
  !component && [object, at, other].every((key) => parseKey(key).name !== CLIENT);

/** Returns whether a problem is about an object of the compared file. */
export function concernsFile({ object, at, other }: Finding, { applied, edited }: Versions) {
  return [object, at, other].some((key) => applied.has(key) || edited.has(key));
}

/** Sorts the problems of both runs. Those of other files matter only if the edit changes them. */
export function problemChanges(
  before: readonly Finding[],
  after: readonly Finding[],
  edit: Versions & Pick<Edit, 'problems'>,
): ProblemChanges {
  const gone = new Set(before.filter(isUsersOwn));
  const added = new Set(after.filter(isUsersOwn));
  for (const key of [problemKey, looseKey])
    for (const problem of added) {
      const earlier = [...gone].find((each) => key(each) === key(problem));
      if (earlier && gone.delete(earlier)) added.delete(problem);
    }
  const isRelevant = (problem: Finding) => isUsersOwn(problem) && concernsFile(problem, edit);
  // One fault can have another name in a first start than in a rollout.
  const isTested = ({ object, at }: Finding): boolean =>
    [...before, ...after].some((each) => each.object === object || each.at === at);
  return {
    added: [...added],
    gone: [...gone],
    remaining: after.filter((each) => isRelevant(each) && !added.has(each)),
    untested: edit.problems.filter((each) => isRelevant(each) && !isTested(each)),
  };
}
