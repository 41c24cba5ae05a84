import type { Field, Struct } from '../../api/fields/Field.ts';

/** Formats JSON as kubectl prints an unstructured object, with sorted keys. */
export function indentedJson(value: unknown): string {
  return jsonText(sorted(value));
}

/** JSON as Go's encoder indents it: four spaces, `<`, `>` and `&` escaped. */
export function jsonText(value: unknown): string {
  return JSON.stringify(value, undefined, 4).replace(
    /[<>&\u2028\u2029]/g,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function sorted(v: unknown): unknown {
  if (Array.isArray(v)) return v.map(sorted);
  if (typeof v !== 'object' || v === null) return v;
  const out: Record<string, unknown> = {};
  for (const k of Object.keys(v).sort()) out[k] = sorted((v as Record<string, unknown>)[k]);
  return out;
}

/** A value with its fields in the order of its Go struct, the type first: `kind`, `apiVersion`. */
export function inStructOrder(v: unknown, s: Struct): unknown {
  if (typeof v !== 'object' || v === null) return v;
  const given = v as Readonly<Record<string, unknown>>;
  const names = new Set(['kind', 'apiVersion', ...Object.keys(s.fields), ...Object.keys(given)]);
  const out: Record<string, unknown> = {};
  for (const name of names) {
    const f = s.fields[name];
    if (name in given) out[name] = f ? ordered(given[name], f) : given[name];
  }
  return out;
}

function ordered(v: unknown, f: Field): unknown {
  if (f.type === 'struct') return inStructOrder(v, f.struct!());
  if (f.type === 'list') return Array.isArray(v) ? v.map((x) => ordered(x, f.of!)) : v;
  if (f.type !== 'map' || typeof v !== 'object' || v === null) return v;
  const entries = Object.entries(v).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([k, x]) => [k, ordered(x, f.of!)]));
}
