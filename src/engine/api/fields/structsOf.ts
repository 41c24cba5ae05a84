import type { Field, Struct } from './Field.ts';

/** Returns a field's innermost element type, through lists and maps. */
export function innermost(f: Field): Field {
  return f.of ? innermost(f.of) : f;
}

/** Returns each struct reachable from `roots` once, before those that its fields reference. */
export function structsOf(roots: readonly Struct[]): readonly Struct[] {
  const found = new Set<Struct>();
  const walk = (s: Struct): void => {
    if (found.has(s)) return;
    found.add(s);
    for (const f of Object.values(s.fields)) {
      const inner = innermost(f).struct?.();
      if (inner) walk(inner);
    }
  };
  for (const s of roots) walk(s);
  return [...found];
}
