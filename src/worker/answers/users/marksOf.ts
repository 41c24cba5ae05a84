import type { ClusterChange } from '../../../engine/network/load/clusterChanges.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { UsersMark } from '../../../protocol/users.ts';
import type { Action } from './ownActions.ts';

/** A change is noticed when the next request ends, which may be a timeout. */
const NOTICED_US = 4 * SECOND;

/** Returns whether a new Pod takes the place of one that has just left the same controller. */
function replaces(changes: readonly ClusterChange[], index: number): boolean {
  const { at, name } = changes[index]!;
  for (let i = index - 1; i >= 0 && at - changes[i]!.at < NOTICED_US; i--) {
    const earlier = changes[i]!;
    if (earlier.name === name && ['evicted', 'podDeleted'].includes(earlier.kind)) return true;
  }
  return false;
}

/** Returns the marks of actions and changes, oldest first. A rollout or a new size gives its words to the action that asked for it. */
export function marksOf(
  actions: readonly Action[],
  changes: readonly ClusterChange[],
): readonly UsersMark[] {
  const own = new Map(actions.map((action) => [action, action.mark]));
  const others = changes.flatMap(({ kind, ...change }, index): UsersMark[] => {
    if (kind === 'podDeleted') return [];
    if (kind === 'podCreated')
      return replaces(changes, index) ? [{ ...change, kind: 'replaced', isOwn: false }] : [];
    const { at, name } = change;
    const action =
      (kind === 'rollout' || kind === 'scaled') &&
      actions.findLast(
        ({ mark, until, names }) =>
          mark.at <= at && at < until + NOTICED_US && names.includes(name),
      );
    if (!action) return [{ ...change, kind, isOwn: false }];
    if (own.get(action)!.kind !== 'rollout')
      own.set(action, { ...action.mark, ...change, at: action.mark.at, kind });
    return [];
  });
  return [...own.values(), ...others].sort((a, b) => a.at - b.at);
}
