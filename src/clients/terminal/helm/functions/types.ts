// The types of Go, other than those of JSON, that Helm's functions return.

import { plainText } from '../../../../engine/go/template/formatValues.ts';
import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import { Bytes, Int, isNil, typed } from '../../../../engine/go/template/templateValues.ts';

/** Go's message for a nil dereference in a function. */
export const NIL_POINTER = 'runtime error: invalid memory address or nil pointer dereference';

/** Returns a `[]string`. */
export function stringList(items: readonly string[], isNil = false): string[] {
  return typed([...items], { name: '[]string', zero: '', isNil });
}

/** Returns a `map[string]string`. */
export function stringMap(entries: Readonly<Dict> | undefined): Dict {
  return typed({ ...entries }, { name: 'map[string]string', zero: '', isNil: !entries });
}

/** Returns an `[]int`. */
export function intList(items: readonly number[]): Int[] {
  return typed(
    items.map((n) => new Int(n)),
    { name: '[]int', zero: new Int(0) },
  );
}

/** Returns a list that is nil when it is empty. */
export function listOrNil(items: unknown[]): unknown[] {
  return items.length > 0 ? items : typed([], { name: '[]interface {}', isNil: true });
}

/** Converts a value to text, as `toString` does. */
export function toText(v: unknown): string {
  return v instanceof Bytes ? v.text : plainText(v);
}

/** Converts the elements of a list, or a single value, to texts. Leaves out nil. */
export function toTexts(v: unknown): string[] {
  return (Array.isArray(v) ? v : [v]).filter((x) => !isNil(x)).map(toText);
}
