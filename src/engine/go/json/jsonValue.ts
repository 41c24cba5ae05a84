/** A JSON object. */
export type Json = Readonly<Record<string, unknown>>;

/** Whether a value is a JSON object. */
export function isMap(v: unknown): v is Json {
  return typeof v === 'object' && v !== null && !Array.isArray(v);
}

/** Deep equality of JSON values; `undefined` counts as absent. */
export function equalJson(x: unknown, y: unknown): boolean {
  if (x === y) return true;
  if (typeof x !== 'object' || typeof y !== 'object' || x === null || y === null) return false;
  if (Array.isArray(x)) {
    if (!Array.isArray(y) || x.length !== y.length) return false;
    for (let i = 0; i < x.length; i++) if (!equalJson(x[i], y[i])) return false;
    return true;
  }
  if (Array.isArray(y)) return false;
  // Maps have no function of their own, because V8 compiles mutual recursion slowly.
  const a = x as Json;
  const b = y as Json;
  let n = 0;
  for (const k in a) {
    if (a[k] === undefined) continue;
    if (!equalJson(a[k], b[k])) return false;
    n++;
  }
  for (const k in b) if (b[k] !== undefined) n--;
  return n === 0;
}
