import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { ITEM, scalarAt, type YamlEntry } from './scanYaml.ts';

/** A place in the schema of a kind. */
export interface SchemaField {
  readonly schema: JsonSchema;
  /** The name of its Go struct: `PodSpec`. The structs of Gateway API are named by their key. */
  readonly struct: string;
  /** Its parent's struct and its key: `PodSpec.containers`. An item has the ID of its list. */
  readonly id: string;
  /** What tables may list it as, the most exact first: `PodTemplateSpec.metadata.labels`, `ObjectMeta.labels`, `labels`. */
  readonly names: readonly string[];
}

const ANY_KIND: JsonSchema = {
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { $ref: '#/definitions/v1.ObjectMeta' },
  },
};

/** Returns every pair of a kind and an API version that a schema has. */
export function schemaKinds(all: JsonSchema) {
  return all.allOf!.flatMap((branch) => {
    const { kind, apiVersion } = branch.if!.properties!;
    const versions = apiVersion!.enum ?? [apiVersion!.const!];
    return versions.map((version) => ({ kind: kind!.const!, version, schema: branch.then }));
  });
}

function resolve(all: JsonSchema, schema: JsonSchema, key: string) {
  const name = (schema.$ref ?? schema.allOf?.[0]?.$ref)?.split('/').at(-1);
  if (name === undefined) return { schema, struct: key };
  return { schema: { ...all.definitions![name], ...schema }, struct: name.split('.')[1] ?? name };
}

function documentField(all: JsonSchema, root: YamlEntry): SchemaField {
  const [kind, version] = [scalarAt(root, 'kind'), scalarAt(root, 'apiVersion')];
  const named = schemaKinds(all).filter((each) => each.kind === kind);
  // A custom kind may have the name of a built-in one.
  const isCustom = version.includes('.') && !version.includes('.k8s.io');
  const found = named.find((each) => each.version === version) ?? (isCustom ? undefined : named[0]);
  const { schema } = resolve(all, found?.schema ?? ANY_KIND, kind);
  const required = ['apiVersion', 'kind', 'metadata', ...requiredIn(schema)];
  return { schema: { ...schema, required }, struct: kind, id: 'root', names: [] };
}

/** Returns the fields that the API requires in a struct. */
export function requiredIn(schema: JsonSchema): readonly string[] {
  return schema.required ?? schema.requiredByApi ?? [];
}

/** Returns the field of a key or of an item, if the schema allows it. */
export function fieldBelow(
  all: JsonSchema,
  parent: SchemaField,
  key: string,
): SchemaField | undefined {
  const { items, properties = {}, additionalProperties } = parent.schema;
  if (key === ITEM) return items && { ...parent, ...resolve(all, items, parent.struct) };
  const id = `${parent.struct}.${key}`;
  if (Object.hasOwn(properties, key)) {
    const struct = key === 'spec' ? `${parent.struct}Spec` : key;
    return {
      ...resolve(all, properties[key]!, struct),
      id,
      names: [`${parent.id}.${key}`, id, key],
    };
  }
  if (typeof additionalProperties !== 'object') return undefined;
  const names = holdsQuantities(parent) ? [`quantity.${key.split('.').at(-1)}`] : [];
  return { ...resolve(all, additionalProperties, key), id, names };
}

/** Returns whether a field is a map like `requests`. */
export function holdsQuantities({ schema: { additionalProperties: value } }: SchemaField): boolean {
  return typeof value === 'object' && String(value.type) === 'string,number';
}

/** Returns the field that an entry sets. */
export function schemaField(all: JsonSchema, entry: YamlEntry): SchemaField | undefined {
  if (!entry.parent) return documentField(all, entry);
  const parent = schemaField(all, entry.parent);
  return parent && fieldBelow(all, parent, entry.key);
}

/** Returns the row of a table that names a field most exactly. */
export function rowFor<Row>(
  table: Readonly<Record<string, Row>>,
  { names }: SchemaField,
): Row | undefined {
  const name = names.find((each) => Object.hasOwn(table, each));
  return name === undefined ? undefined : table[name];
}
