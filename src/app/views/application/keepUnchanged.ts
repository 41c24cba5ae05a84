function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** Returns what identifies an item of a list when its neighbours come and go. */
function idOf(item: unknown, index: number): unknown {
  if (!isRecord(item)) return index;
  const { key, name, pod, from, service } = item as Readonly<Record<string, string | undefined>>;
  return key ?? name ?? pod ?? (from === undefined ? index : `${from} ${service}`);
}

/** Returns plain data equal to `fresh`, in which every unchanged part is the object from `old`. */
export function keepUnchanged<T>(old: unknown, fresh: T): T {
  if (old === fresh || !isRecord(old) || !isRecord(fresh)) return fresh;
  if (Array.isArray(old) && Array.isArray(fresh)) {
    const before = new Map(old.map((item, i) => [idOf(item, i), item]));
    const items = fresh.map((item: unknown, i) => keepUnchanged(before.get(idOf(item, i)), item));
    const same = items.length === old.length && items.every((item, i) => item === old[i]);
    return (same ? old : items) as T;
  }
  const fields = Object.entries(fresh).map(([k, v]) => [k, keepUnchanged(old[k], v)] as const);
  const same = fields.length === Object.keys(old).length && fields.every(([k, v]) => v === old[k]);
  return (same ? old : Object.fromEntries(fields)) as T;
}
