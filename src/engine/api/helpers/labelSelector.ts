import type { KubeObject, LabelSelector } from '../meta/ObjectMeta.ts';
import type { Labels, Expression } from './Requirement.ts';
import { meets, requirementOf } from './Requirement.ts';

const NONE: Labels = {};

/** Whether labels have all of some pairs. */
export function hasLabels(want: Labels, labels: Labels = NONE): boolean {
  for (const k in want) if (labels[k] !== want[k]) return false;
  return true;
}

/**
 * Whether a selector matches labels. An absent one matches nothing, an empty one everything.
 * Models: apimachinery meta/v1 LabelSelectorAsSelector
 */
export function selects(s: LabelSelector | undefined, labels: Labels = NONE): boolean {
  if (!s || !hasLabels(s.matchLabels ?? NONE, labels)) return false;
  return s.matchExpressions?.every((e) => meets(requirementOf(e), labels[e.key ?? ''])) ?? true;
}

/** Whether a selector has no requirements. */
export function isEmptySelector(s: LabelSelector | undefined): boolean {
  return (
    Object.keys(s?.matchLabels ?? NONE).length === 0 && (s?.matchExpressions?.length ?? 0) === 0
  );
}

/** Whether two objects have the same labels. */
export function sameLabels(a: KubeObject, b: KubeObject): boolean {
  const x = a.metadata?.labels ?? NONE;
  const y = b.metadata?.labels ?? NONE;
  if (x === y) return true;
  return Object.keys(x).length === Object.keys(y).length && hasLabels(x, y);
}

function expressionText(e: Expression): string {
  const { key, op, values } = requirementOf(e);
  if (op === 'exists') return key;
  return op === '!' ? `!${key}` : `${key} ${op} (${values.toSorted().join(',')})`;
}

/**
 * Formats a selector, sorted by keys: `a=b,c in (d,e)`; '' for an absent or empty one.
 * Models: apimachinery pkg/labels Selector.String
 */
export function selectorText(s: LabelSelector | undefined): string {
  return [
    ...Object.entries(s?.matchLabels ?? NONE).map(([key, v]) => ({ key, text: `${key}=${v}` })),
    ...(s?.matchExpressions ?? []).map((e) => ({ key: e.key ?? '', text: expressionText(e) })),
  ]
    .sort((x, y) => (x.key < y.key ? -1 : x.key > y.key ? 1 : 0))
    .map((part) => part.text)
    .join(',');
}
