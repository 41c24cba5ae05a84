import type { Struct } from '../fields/Field.ts';
import { goForm } from '../fields/goForm.ts';
import type { FieldError } from './FieldError.ts';
import { invalid, notSupported } from './FieldError.ts';
import { semanticEqual } from './semanticEqual.ts';

/** Error message for a negative number. */
export const NEGATIVE = 'must be greater than or equal to 0';
/** Error message for zero or a negative number. */
export const NOT_POSITIVE = 'must be greater than zero';
/** Error message for a change of an immutable field. */
export const IMMUTABLE = 'field is immutable';

/** Models: ValidateNonnegativeField */
export function checkNonnegative(v: number | undefined, field: string, out: FieldError[]): void {
  if (v !== undefined && v < 0) out.push(invalid(field, v, NEGATIVE));
}

/** Models: ValidatePositiveField */
export function checkPositive(v: number, field: string, out: FieldError[]): void {
  if (v <= 0) out.push(invalid(field, v, NOT_POSITIVE));
}

/** Removes empty lists and maps, which Go's JSON omits. */
function withoutEmpty(v: unknown): unknown {
  if (typeof v !== 'object' || v === null || Array.isArray(v)) return v;
  const isEmpty = (x: unknown): boolean =>
    typeof x === 'object' && x !== null && Object.keys(x).length === 0;
  return Object.fromEntries(Object.entries(v).filter(([, x]) => !isEmpty(x)));
}

/** Rejects a changed value. `s` is the struct used to print it. Models: ValidateImmutableField */
export function checkImmutable(v: unknown, old: unknown, field: string, out: FieldError[]): void {
  checkImmutableStruct(v, old, { field, struct: undefined }, out);
}

/** Like `checkImmutable`; the error prints the value as Go prints its struct. */
export function checkImmutableStruct(
  v: unknown,
  old: unknown,
  { field, struct }: { readonly field: string; readonly struct: Struct | undefined },
  out: FieldError[],
): void {
  if (semanticEqual(v, old)) return;
  const printed =
    struct && typeof v === 'object' && v !== null ? goForm(struct, v) : withoutEmpty(v);
  out.push(invalid(field, printed ?? null, IMMUTABLE));
}

/** Checks that a value is in a closed set. The error prints the set in the order of `listed`. */
export function checkOneOf(
  v: string,
  listed: readonly string[],
  field: string,
  out: FieldError[],
): void {
  if (!listed.includes(v)) out.push(notSupported(field, v, listed));
}

/** Validates the mode of a file in a volume. */
export function checkFileMode(mode: number | undefined, field: string, out: FieldError[]): void {
  if (mode === undefined || (mode >= 0 && mode <= 0o777)) return;
  out.push(invalid(field, mode, 'must be a number between 0 and 0777 (octal), both inclusive'));
}

/** Rejects `..` in a path. Models: validatePathNoBacksteps */
export function checkNoBacksteps(path: string, field: string, out: FieldError[]): void {
  if (path.split('/').includes('..')) out.push(invalid(field, path, "must not contain '..'"));
}

/** Requires a relative path without `..`. Models: validateLocalDescendingPath */
export function checkDescendingPath(path: string, field: string, out: FieldError[]): void {
  if (path.startsWith('/')) out.push(invalid(field, path, 'must be a relative path'));
  checkNoBacksteps(path, field, out);
}

/**
 * Like `checkDescendingPath`, and rejects a path that begins with two dots.
 * Models: ValidateLocalNonReservedPath
 */
export function checkNonReservedPath(path: string, field: string, out: FieldError[]): void {
  checkDescendingPath(path, field, out);
  if (path.startsWith('..') && !path.startsWith('../')) {
    out.push(invalid(field, path, "must not start with '..'"));
  }
}
