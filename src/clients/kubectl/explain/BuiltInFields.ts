import type { Field, ScalarType, Struct } from '../../../engine/api/fields/Field.ts';
import { innermost } from '../../../engine/api/fields/structsOf.ts';
import type { ExplainedField } from './ExplainedField.ts';
import { EXPLAINED_STRUCTS } from './explainedStructs.ts';
import type { Reference, StructReference } from './Reference.ts';
import { typeName } from './typeName.ts';

/** Returns the enum values that the API reference lists for a field. */
function valuesOf(f: Field, text: string): readonly string[] {
  if (f.type !== 'string') return [];
  const [, list = ''] = text.split('Possible enum values:');
  return [...list.matchAll(/^ - `"(.*?)"`/gm)].map((m) => m[1] || '""').sort();
}

/** Describes the built-in kinds with the texts of the API reference. */
export class BuiltInFields {
  readonly #texts: ReadonlyMap<Struct, StructReference>;
  readonly #types: Reference['types'];

  constructor({ structs, types }: Reference) {
    this.#texts = new Map(EXPLAINED_STRUCTS.map((s, i) => [s, structs[i]!]));
    this.#types = types;
  }

  kind(s: Struct): ExplainedField {
    const text = this.#texts.get(s)?.text ?? '';
    return { type: '', text, typeText: '', values: [], isRequired: false, inner: this.#inner(s) };
  }

  #inner(s: Struct): ExplainedField['inner'] {
    const names = Object.keys(s.fields);
    return { of: s, fields: () => new Map(names.map((name) => [name, this.#field(s, name)])) };
  }

  #field(s: Struct, name: string): ExplainedField {
    const f = s.fields[name]!;
    const own = this.#texts.get(s);
    const text = own?.fields[name] ?? '';
    const { type, struct } = innermost(f);
    const inner = struct?.();
    return {
      type: typeName(f, name),
      text,
      typeText: (inner ? this.#texts.get(inner)?.text : this.#types[type as ScalarType]) ?? '',
      values: valuesOf(f, text),
      isRequired: own?.required.includes(name) ?? false,
      ...(inner && { inner: this.#inner(inner) }),
    };
  }
}
