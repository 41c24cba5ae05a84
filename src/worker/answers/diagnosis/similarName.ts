import { isMistyped, NAME_MIN } from '../../../engine/api/helpers/isSlip.ts';

/** Returns the element of a list that has exactly one. */
export function only<T>(list: readonly T[]): T | undefined {
  return list.length === 1 ? list[0] : undefined;
}

/** Returns the one name that a wrong one probably means: it is mistyped, shortened or extended. */
export function similarName(typed: string, names: readonly string[]): string | undefined {
  const begins = (a: string, b: string): boolean => b.length >= NAME_MIN && a.startsWith(b);
  return (
    only(names.filter((name) => isMistyped(typed, name))) ??
    only(names.filter((name) => begins(name, typed) || begins(typed, name)))
  );
}
