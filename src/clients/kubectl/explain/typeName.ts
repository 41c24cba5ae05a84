import type { Field } from '../../../engine/api/fields/Field.ts';

const SCALARS: Readonly<Record<string, string>> = {
  bool: 'boolean',
  int32: 'integer',
  int64: 'integer',
  float64: 'number',
  quantity: 'Quantity',
  intOrString: 'IntOrString',
};

/** Go types of fields that hold anything, by name. */
const ANYTHING: Readonly<Record<string, string>> = { data: 'RawExtension', fieldsV1: 'FieldsV1' };

/** A field's type as `explain` writes it: `string`, `[]Container`, `map[string]Quantity`. */
export function typeName(f: Field, name = ''): string {
  if (f.type === 'list') return `[]${typeName(f.of!)}`;
  if (f.type === 'map') return `map[string]${typeName(f.of!)}`;
  if (f.type === 'struct') return f.struct!().go.replace(/^.*\./, '');
  if (f.type === 'any') return ANYTHING[name] ?? 'Object';
  return SCALARS[f.type] ?? 'string';
}
