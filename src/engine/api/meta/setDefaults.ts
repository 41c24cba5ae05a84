/**
 * Sets the fields that are absent or empty strings. Returns the same object when none is missing.
 */
export function setDefaults<T extends object>(o: T, defaults: Partial<T>): T {
  for (const k in defaults) {
    const v = o[k];
    if (v === undefined || v === null || v === '') return { ...o, ...defaults, ...filled(o) };
  }
  return o;
}

/** Returns the fields of an object that are set. */
function filled<T extends object>(o: T): Partial<T> {
  const out: Partial<T> = {};
  for (const k in o) if (o[k] !== undefined && o[k] !== null && o[k] !== '') out[k] = o[k];
  return out;
}

/** Like `setDefaults` for Go pointers, where an empty string counts as set. */
export function setPointers<T extends object>(o: T, defaults: Partial<T>): T {
  const missing = Object.entries(defaults).filter(([k]) => o[k as keyof T] === undefined);
  return missing.length === 0 ? o : { ...o, ...(Object.fromEntries(missing) as Partial<T>) };
}

/** Maps a list; returns the same list when no element changes. */
export function mapSame<T>(list: readonly T[], f: (x: T) => T): readonly T[] {
  let out: T[] | undefined;
  for (let i = 0; i < list.length; i++) {
    const x = f(list[i]!);
    if (x !== list[i]) {
      out ??= list.slice();
      out[i] = x;
    }
  }
  return out ?? list;
}

/** Sets one field; returns the same object when that changes nothing. */
export function withField<T extends object, K extends keyof T>(o: T, k: K, v: T[K]): T {
  return o[k] === v ? o : { ...o, [k]: v };
}

/** Removes a field, as upstream does for disabled features. */
export function withoutField<T extends object>(o: T, k: keyof T): T {
  if (o[k] === undefined) return o;
  const { [k]: _, ...rest } = o;
  return rest as T;
}

/** Applies a function to one field of an object, if it is set. */
export function mapField<T extends object, K extends keyof T>(
  o: T,
  k: K,
  f: (v: NonNullable<T[K]>) => T[K],
): T {
  const v = o[k];
  return v === undefined || v === null ? o : withField(o, k, f(v));
}

type ElementOf<L> = NonNullable<L> extends readonly (infer E)[] ? E : never;

/** Applies a function to each element of a list field. */
export function mapList<T extends object, K extends keyof T>(
  o: T,
  k: K,
  f: (x: ElementOf<T[K]>) => ElementOf<T[K]>,
): T {
  const list = o[k] as readonly ElementOf<T[K]>[] | undefined | null;
  return list ? withField(o, k, mapSame(list, f) as T[K]) : o;
}
