import type { Schema, Schemas } from './Schemas.ts';

const PRESERVE = 'x-kubernetes-preserve-unknown-fields';

/** Removes what version 2 cannot express. Models: apiextensions-apiserver pkg/controller/openapi/v2 */
function toVersion2(schema: Schema): Schema {
  const { allOf: _a, anyOf: _b, oneOf: _c, not: _d, default: _e, nullable, ...rest } = schema;
  const required = schema.required?.filter((name) => !schema.properties?.[name]?.['nullable']);
  const open =
    nullable || schema[PRESERVE]
      ? { type: undefined, items: undefined, properties: undefined }
      : {};
  return { ...rest, required: required?.length ? required : undefined, ...open };
}

function publish(given: Schema, schemas: Schemas, isRoot = false): Schema {
  const schema = schemas.version === 2 ? toVersion2(given) : given;
  const { items, additionalProperties: others } = schema;
  const own =
    schema.properties &&
    Object.fromEntries(Object.entries(schema.properties).map(([k, s]) => [k, publish(s, schemas)]));
  const isObject = (isRoot || schema['x-kubernetes-embedded-resource']) && schema['type'];
  return {
    ...schema,
    properties: isObject ? { ...own, ...schemas.objectProperties() } : own,
    items: items && publish(items, schemas),
    additionalProperties: typeof others === 'object' ? publish(others, schemas) : others,
  };
}

/** Returns the schema of a CustomResourceDefinition as OpenAPI publishes it. */
export function customSchema(schema: Schema, schemas: Schemas): Schema {
  return schemas.version === 2 && schema[PRESERVE]
    ? { type: 'object' }
    : publish(schema, schemas, true);
}
