/** Returns whether two rows, or values in them, have the same fields with the same content. */
export function sameRow(x: object | undefined, y: object): boolean {
  if (!x) return false;
  const a = x as Record<string, unknown>;
  const b = y as Record<string, unknown>;
  // Fields of `a` that `b` has not: those of a list that got shorter, a label that was removed.
  let left = 0;
  for (const _ in a) left++;
  for (const k in b) {
    left--;
    const was = a[k];
    const is = b[k];
    if (was === is) continue;
    const both = typeof was === 'object' && typeof is === 'object' && was !== null && is !== null;
    if (!both || !sameRow(was, is)) return false;
  }
  return left === 0;
}

/**
 * Returns a record with rows written and removed. Equal rows keep their identity, as does the
 * record when nothing changed, so that selectors have nothing to do.
 */
export function patchRecord<T extends object>(
  old: Readonly<Record<string, T>>,
  rows: readonly T[],
  key: (row: T) => string,
  gone: readonly string[],
): Readonly<Record<string, T>> {
  let out: Record<string, T> | undefined;
  for (const row of rows) {
    const k = key(row);
    if (sameRow(old[k], row)) continue;
    out ??= { ...old };
    out[k] = row;
  }
  for (const k of gone) {
    if (!(k in (out ?? old))) continue;
    out ??= { ...old };
    delete out[k];
  }
  return out ?? old;
}

/** Returns the old list when the new one is equal. */
export function keepEqual<T>(old: readonly T[], fresh: readonly T[]): readonly T[] {
  return old.length === fresh.length && old.every((x, i) => x === fresh[i]) ? old : fresh;
}
