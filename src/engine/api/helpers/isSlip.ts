/**
 * Returns whether a word is one typing error away from another: a character more, less, replaced
 * or swapped with the next. Another digit is no error: `ubi8` and `ubi9` both exist.
 */
export function isSlip(typed: string, meant: string): boolean {
  if (typed === meant || Math.abs(typed.length - meant.length) > 1) return false;
  let at = 0;
  while (typed[at] === meant[at]) at++;
  const [a, b] = [typed.slice(at), meant.slice(at)];
  if (a.length !== b.length) return a.slice(1) === b || a === b.slice(1);
  if (a.slice(1) === b.slice(1)) return !/^\d\d$/.test(a[0]! + b[0]!);
  return a[0] === b[1] && a[1] === b[0] && a.slice(2) === b.slice(2);
}

/** In shorter words one character is too much of a difference. */
export const NAME_MIN = 3;

const normal = (name: string): string => name.toLowerCase().replace(/[-_.]/g, '');

/** Returns whether two names differ by one typing error, or only in case and separators. */
export function isMistyped(typed: string, meant: string): boolean {
  const isLong = Math.max(typed.length, meant.length) >= NAME_MIN;
  return normal(typed) === normal(meant) || (isLong && isSlip(typed, meant));
}

/** Returns the one name of which a wrong one is a typing error. */
export function intendedName(typed: string, names: readonly string[]): string | undefined {
  const found = names.filter((name) => isMistyped(typed, name));
  return found.length === 1 ? found[0] : undefined;
}
