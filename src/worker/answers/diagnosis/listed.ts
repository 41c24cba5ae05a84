import type { Worded } from '../../../protocol/problems.ts';
import { plain } from './wording.ts';

/** The most names in a list; of more, one fewer is named and the others are counted. */
const NAMED_MAX = 4;

const AND = new Intl.ListFormat('en');

/** Compares names so that `worker-2` comes before `worker-10`. */
export const { compare: compareNames } = new Intl.Collator('en', { numeric: true });

/** Lists texts: `a, b, and c`, or `a, b, c, and 5 more`. */
export function listed(all: readonly string[]): Worded {
  const named = all.length > NAMED_MAX ? all.slice(0, NAMED_MAX - 1) : all;
  const rest = all.length - named.length;
  return {
    en: AND.format(rest > 0 ? [...named, `${rest} more`] : named),
    ko: `${named.join(', ')}${rest > 0 ? ` 외 ${rest}개` : ''}`,
  };
}

/** Lists values or names of the user in order, each once. */
export function listedNames(all: Iterable<string>): Worded {
  return listed([...new Set(all)].sort(compareNames).map((name) => plain(name) || '""'));
}
