import { isSlip } from '../../../engine/runtime/images/isSlip.ts';

/** In shorter words one character is too much of a difference. */
const LENGTH_MIN = 3;

const normal = (name: string): string => name.toLowerCase().replace(/[-_.]/g, '');

/** Returns whether two names differ by one typing error, or only in case and separators. */
export function isMistyped(typed: string, meant: string): boolean {
  const isLong = Math.max(typed.length, meant.length) >= LENGTH_MIN;
  return normal(typed) === normal(meant) || (isLong && isSlip(typed, meant));
}

/** Returns the element of a list that has exactly one. */
export function only<T>(list: readonly T[]): T | undefined {
  return list.length === 1 ? list[0] : undefined;
}

/** Returns the one name that a wrong one probably means: it is mistyped, shortened or extended. */
export function similarName(typed: string, names: readonly string[]): string | undefined {
  const begins = (a: string, b: string): boolean => b.length >= LENGTH_MIN && a.startsWith(b);
  return (
    only(names.filter((name) => isMistyped(typed, name))) ??
    only(names.filter((name) => begins(name, typed) || begins(typed, name)))
  );
}

/** Returns the one name of which a wrong one is a typing error. */
export function intendedName(typed: string, names: readonly string[]): string | undefined {
  return only(names.filter((name) => isMistyped(typed, name)));
}
