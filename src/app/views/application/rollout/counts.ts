import type { Translate } from '../../../base/kit/translate.ts';
import type { RolloutColumn } from '../../../../protocol/rollout.ts';

/** The counts of a column in the order in which they are stacked: ready Pods first. */
export const COUNTS = ['old', 'updated', 'unready', 'starting'] as const;

/** Returns `3 old · 1 new · 1 starting`. */
export function countsText(c: RolloutColumn, isStuck: boolean, t: Translate<'rollout'>): string {
  const starting = t(isStuck ? 'count.stuck' : 'count.starting', { n: c.starting });
  return [
    t('count.old', { n: c.old + c.unready }),
    t('count.new', { n: c.updated }),
    ...(c.starting > 0 ? [starting] : []),
  ].join(' · ');
}

/** Returns the number of all Pods in a column. */
export const totalOf = (c: RolloutColumn): number => COUNTS.reduce((n, count) => n + c[count], 0);
