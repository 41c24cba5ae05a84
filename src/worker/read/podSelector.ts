import { selects } from '../../engine/api/helpers/labelSelector.ts';
import type { KubeObject, LabelSelector } from '../../engine/api/meta/ObjectMeta.ts';
import type { Stored } from './ObjectSource.ts';

/** Kinds whose selector is a plain map of labels. */
const PLAIN = new Set(['Service', 'ReplicationController']);

/** A custom resource may have anything in this field. */
function isWellFormed({ matchExpressions: all = [] }: LabelSelector): boolean {
  return Array.isArray(all) && all.every((e) => e?.key && Array.isArray(e.values ?? []));
}

/** Returns an object's `spec.selector` as a selector of Pods. An empty map of labels is none. */
export function podSelectorOf({ kind = '', spec }: Stored): LabelSelector | undefined {
  const given = spec?.selector;
  // A claim's selector is for volumes.
  if (!given || typeof given !== 'object' || kind === 'PersistentVolumeClaim') return undefined;
  const hasParts = 'matchLabels' in given || 'matchExpressions' in given;
  if (kind === 'PodDisruptionBudget' || (hasParts && !PLAIN.has(kind)))
    return isWellFormed(given) ? given : undefined;
  const matchLabels = given as Record<string, string>;
  return Object.keys(matchLabels).length > 0 ? { matchLabels } : undefined;
}

/** Returns whether an object's selector matches the labels of a Pod or of a template. */
export function selectsPod(o: Stored, pod: Pick<KubeObject, 'metadata'>): boolean {
  return selects(podSelectorOf(o), pod.metadata?.labels);
}
