import type { ExplainedField } from './ExplainedField.ts';

/** The parts of a definition's schema that `explain` shows. */
export interface CustomSchema {
  readonly type?: string;
  readonly description?: string;
  readonly enum?: readonly unknown[];
  readonly required?: readonly string[];
  readonly items?: CustomSchema;
  readonly properties?: Readonly<Record<string, CustomSchema>>;
  readonly additionalProperties?: CustomSchema | boolean;
}

/** Returns the schema of a list's items or of a map's values. */
function elementOf({ items, additionalProperties: values }: CustomSchema) {
  return items ?? (typeof values === 'object' ? values : undefined);
}

function typeOf(schema: CustomSchema): string {
  const element = elementOf(schema);
  if (element) return `${schema.items ? '[]' : 'map[string]'}${typeOf(element)}`;
  return (schema.type ?? 'object').replace('object', 'Object');
}

function fieldsOf({ properties = {}, required }: CustomSchema): Map<string, ExplainedField> {
  const all = Object.entries(properties);
  return new Map(all.map(([name, s]) => [name, fieldOf(s, required?.includes(name) ?? false)]));
}

function fieldOf(schema: CustomSchema, isRequired: boolean): ExplainedField {
  let last = schema;
  for (let next = elementOf(last); next; next = elementOf(next)) last = next;
  return {
    type: typeOf(schema),
    text: schema.description ?? '',
    typeText: last === schema ? '' : (last.description ?? ''),
    values: (schema.enum ?? []).map((value) => String(value) || '""'),
    isRequired,
    ...(last.properties && { inner: { of: last, fields: () => fieldsOf(last) } }),
  };
}

/** Describes a custom kind. Its `apiVersion`, `kind` and `metadata` are those of any built-in kind. */
export function customKind(schema: CustomSchema, builtIn: ExplainedField): ExplainedField {
  const all = fieldsOf(schema);
  const usual = builtIn.inner!.fields();
  for (const name of ['apiVersion', 'kind', 'metadata']) all.set(name, usual.get(name)!);
  return { ...fieldOf(schema, false), inner: { of: schema, fields: () => all } };
}
