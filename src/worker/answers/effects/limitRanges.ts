import type { LimitRange } from '../../../engine/api/core/limitrange/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { claimMistakes, podMistakes } from '../../../engine/apiserver/admission/limitMistakes.ts';
import { withDefaults } from '../../../engine/apiserver/admission/limitRanger.ts';
import { containersOf } from '../../../engine/apiserver/podsecurity/Check.ts';
import type { RulingOf, StandingRule } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { computedAmount, statedAmount, valueOf } from './amounts.ts';
import type { Objection } from './Objection.ts';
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
  const ranges = objects.list('limitranges', namespace);
  return ranges.toSorted((a, b) => (objectKey(a) < objectKey(b) ? -1 : 1)) as LimitRange[];
}

/** Returns the first bound that a Pod or a claim breaks. */
export function limitObjection(
  ranges: readonly LimitRange[],
  object: Stored,
): Objection<'limitBound'> | undefined {
  if (object.kind !== 'Pod' && object.kind !== 'PersistentVolumeClaim') return undefined;
  for (const range of ranges) {
    const [mistake] = (object.kind === 'Pod' ? podMistakes : claimMistakes)(object as never, range);
    if (!mistake) continue;
    const { bound, per, resource, of, container, amount, value, text } = mistake;
    const difference = Math.abs(valueOf(value) - valueOf(amount));
    const isSet = value !== undefined;
    return {
      rule: 'limitBound',
      source: objectKey(range),
      required: { bound, per, resource, of, amount: statedAmount(amount) },
      found: {
        container,
        amount: isSet ? statedAmount(value) : undefined,
        beyond: isSet ? computedAmount(difference, bound === 'ratio' ? '' : resource) : undefined,
      },
      words: text,
    };
  }
  return undefined;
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
