import type { RuleFacts } from '../stores/RuleFacts.ts';
import type { ViewFields } from './ViewProps.ts';

/**
 * Returns the rules without the decisions that a picture hides by their name. With a `focus`, it also
 * leaves out what still blocks other workloads, and the rules of other places. `kept` are the keys that it draws.
 */
export function narrowedRules<Rules extends RuleFacts>(
  rules: Rules,
  { focus, hide = [] }: Pick<ViewFields, 'focus' | 'hide'>,
  kept: ReadonlySet<string>,
): Rules {
  const { standing, blocking, effects } = rules;
  const rulings = effects?.rulings.filter(({ rule }) => !hide.includes(rule)) ?? [];
  const shown = { ...rules, effects: effects && { ...effects, rulings } };
  if (!focus) return shown;
  const keys = new Set([...kept, ...focus]);
  const frames = new Set([...keys].map((key) => `Namespace/${key.split('/')[1]}`));
  return {
    ...shown,
    blocking: blocking.filter(({ subject }) => keys.has(subject.workload) || keys.has(subject.key)),
    standing: standing.filter(({ place }) => keys.has(place) || frames.has(place)),
  };
}
