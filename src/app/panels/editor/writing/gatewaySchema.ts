import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { gatewayDefinitions } from '../../../../course/scenarios/gateway/definitions.ts';

interface OpenApi extends JsonSchema {
  readonly default?: unknown;
  readonly properties?: Readonly<Record<string, OpenApi>>;
}

interface Definition {
  readonly spec: {
    readonly group: string;
    readonly names: { readonly kind: string };
    readonly versions: readonly {
      readonly name: string;
      readonly schema: { readonly openAPIV3Schema: OpenApi };
    }[];
  };
}

/** Refuses unknown fields, as kubectl does, and requires none that has a default. */
function strict(schema: OpenApi): JsonSchema {
  const { properties, items, required, type } = schema;
  if (items) return { ...schema, items: strict(items) };
  if (!properties || type !== 'object') return schema;
  const { default: _, ...rest } = schema;
  return {
    ...rest,
    properties: Object.fromEntries(Object.entries(properties).map(([k, v]) => [k, strict(v)])),
    required: (required ?? []).filter((name) => properties[name]?.default === undefined),
    additionalProperties: false,
  };
}

/** Returns the editor's schema with the fields of the kinds of Gateway API. */
export function withGatewayFields(base: JsonSchema): JsonSchema {
  const branches = gatewayDefinitions()
    .split('\n')
    .map((line) => {
      const { group, names, versions } = (JSON.parse(line) as Definition).spec;
      const own = strict(versions[0]!.schema.openAPIV3Schema);
      const apiVersion = { enum: versions.map(({ name }) => `${group}/${name}`) };
      const metadata = { $ref: '#/definitions/v1.ObjectMeta' };
      return {
        if: { properties: { kind: { const: names.kind }, apiVersion } },
        // oxlint-disable-next-line unicorn/no-thenable -- a keyword of JSON Schema
        then: { ...own, properties: { ...own.properties, metadata } },
      };
    });
  return { ...base, allOf: [...(base.allOf ?? []), ...branches] };
}
