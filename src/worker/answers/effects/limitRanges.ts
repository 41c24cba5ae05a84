import type { LimitRange } from '../../../engine/api/core/limitrange/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { withDefaults } from '../../../engine/apiserver/admission/limitRanger.ts';
import { containersOf } from '../../../engine/apiserver/podsecurity/Check.ts';
import type { RulingOf, StandingRule } from '../../../protocol/effects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { statedAmount } from '../rulings/amounts.ts';
import type { Snapshot } from './Snapshot.ts';

const LISTS = [
  ['max', 'max'],
  ['min', 'min'],
  ['ratio', 'maxLimitRequestRatio'],
  ['default', 'default'],
  ['defaultRequest', 'defaultRequest'],
] as const;

/** Returns the ranges of a Namespace in the order in which the API server applies them. */
export function rangesIn(objects: Snapshot, namespace = ''): readonly LimitRange[] {
  return objects.server.list('limitranges', namespace);
}

/** Returns the values that the first range with defaults gives to the first container that lacks any. */
export function filledDefaults(
  ranges: readonly LimitRange[],
  pod: Pod,
): Pick<RulingOf<'limitDefault'>, 'rule' | 'source' | 'required' | 'found'> | undefined {
  const given = containersOf(pod.spec ?? {});
  for (const range of ranges) {
    for (const [i, filled] of containersOf(withDefaults(pod, range).spec ?? {}).entries()) {
      const defaults = (['limit', 'request'] as const).flatMap((of) =>
        Object.entries(filled.resources?.[`${of}s`] ?? {})
          .filter(([resource]) => given[i]!.resources?.[`${of}s`]?.[resource] === undefined)
          .map(([resource, amount]) => ({ resource, of, amount: statedAmount(amount) })),
      );
      if (defaults.length === 0) continue;
      const found = { container: filled.name ?? '' };
      return { rule: 'limitDefault', source: objectKey(range), required: { defaults }, found };
    }
  }
  return undefined;
}

/** Returns the LimitRanges of a Namespace. */
export function standingRanges(objects: Snapshot, namespace: string): StandingRule[] {
  return rangesIn(objects, namespace).flatMap((range) => {
    const limits = LISTS.flatMap(([is, field]) =>
      (range.spec?.limits ?? []).flatMap((item) =>
        Object.entries(item[field] ?? {}).map(([resource, amount]) => {
          return { is, per: item.type ?? '', resource, amount: statedAmount(amount) };
        }),
      ),
    );
    const place = `Namespace/${namespace}`;
    return limits.length > 0 ? { rule: 'limitRange', source: objectKey(range), place, limits } : [];
  });
}
