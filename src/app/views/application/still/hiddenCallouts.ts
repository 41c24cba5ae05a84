import { objectOfRow } from '../../../../protocol/gateways.ts';
import type { Finding } from '../../../../protocol/problems.ts';

type Named = Pick<Finding, 'id' | 'object' | 'other'>;

/** Returns the entry of a step's `hide` that matches only this problem. */
export function calloutName({ id, object, other }: Named): string {
  return [id, object, other].filter(Boolean).join(' ');
}

/** Returns whether a step hides a problem: with `all`, or with any of the words of its name. */
export function isHidden(problem: Named, hide: readonly string[] = []): boolean {
  const words = ['all', ...calloutName(problem).split(' ')];
  return hide.some((entry) => entry.split(' ').every((word) => words.includes(word)));
}

/** Returns whether a problem's object is left out of a picture that keeps some keys. Without any, it keeps all. */
export function isOmitted({ at }: Pick<Finding, 'at'>, kept: ReadonlySet<string>): boolean {
  return kept.size > 0 && !kept.has(objectOfRow(at));
}
