import type { ChangedBehavior } from '../../protocol/earlierWork.ts';

/** Says what may behave differently in a cluster that an earlier release has saved. */
export function changedBehaviorText({ containers, webhooks }: ChangedBehavior): string {
  return [
    'The cluster comes from an earlier version of Kubarium.',
    containers && 'Its containers now start and stop as real ones do, so some may fail.',
    webhooks.length > 0 &&
      `Its admission webhooks were not called before, and can now change or reject requests: ${webhooks.join(', ')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
