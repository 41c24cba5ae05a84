import type { FieldError } from './FieldError.ts';
import { checkImmutable } from './checks.ts';

/** Returns the `warnings` of a kind whose objects are stored and have no effect. */
export function storedOnly(feature: string): (o: unknown, old: unknown) => readonly string[] {
  return (_, old) => (old ? [] : [`not modelled: ${feature}; the object is only stored`]);
}

/** The `validateUpdate` of a kind whose spec cannot change. */
export function immutableSpec<T extends { readonly spec?: object }>(
  o: T,
  old: T,
): readonly FieldError[] {
  const out: FieldError[] = [];
  checkImmutable(o.spec, old.spec, 'spec', out);
  return out;
}
