import type { Field, Struct } from '../../fields/Field.ts';
import { any, bool, float64, int64, list, map, obj, str, struct } from '../../fields/Field.ts';

/** A rule in CEL. Models: apiextensions/v1 ValidationRule */
export interface ValidationRule {
  readonly rule?: string;
  readonly message?: string;
  readonly messageExpression?: string;
  readonly reason?: string;
  readonly fieldPath?: string;
  readonly optionalOldSelf?: boolean;
}

/** The schema of a value. Models: apiextensions/v1 JSONSchemaProps */
export interface SchemaProps {
  readonly type?: string;
  readonly format?: string;
  readonly default?: unknown;
  readonly maximum?: number;
  readonly exclusiveMaximum?: boolean;
  readonly minimum?: number;
  readonly exclusiveMinimum?: boolean;
  readonly maxLength?: number;
  readonly minLength?: number;
  readonly pattern?: string;
  readonly maxItems?: number;
  readonly minItems?: number;
  readonly uniqueItems?: boolean;
  readonly multipleOf?: number;
  readonly enum?: readonly unknown[];
  readonly maxProperties?: number;
  readonly minProperties?: number;
  readonly required?: readonly string[];
  readonly items?: SchemaProps;
  readonly allOf?: readonly SchemaProps[];
  readonly oneOf?: readonly SchemaProps[];
  readonly anyOf?: readonly SchemaProps[];
  readonly not?: SchemaProps;
  readonly properties?: Readonly<Record<string, SchemaProps>>;
  /** A schema, or whether undeclared properties are allowed. */
  readonly additionalProperties?: SchemaProps | boolean;
  readonly nullable?: boolean;
  readonly $ref?: string;
  readonly id?: string;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-embedded-resource'?: boolean;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-map-type'?: string;
  readonly 'x-kubernetes-validations'?: readonly ValidationRule[];
}

const RULE = struct('v1.ValidationRule', {
  rule: str({ required: true }),
  message: str(),
  messageExpression: str(),
  reason: str({ pointer: true, go: 'v1.FieldValueErrorReason' }),
  fieldPath: str(),
  optionalOldSelf: bool({ pointer: true }),
});

const EXTERNAL = struct('v1.ExternalDocumentation', { description: str(), url: str() });

/** A schema in a schema. */
function nested(): Field<SchemaProps> {
  return obj(() => SCHEMA_PROPS, { pointer: true }) as Field<SchemaProps>;
}

/** Models: apiextensions/v1 JSONSchemaProps */
export const SCHEMA_PROPS: Struct = struct('v1.JSONSchemaProps', {
  id: str(),
  $schema: str(),
  $ref: str({ pointer: true }),
  description: str(),
  type: str(),
  format: str(),
  title: str(),
  default: any(),
  maximum: float64({ pointer: true }),
  exclusiveMaximum: bool(),
  minimum: float64({ pointer: true }),
  exclusiveMinimum: bool(),
  maxLength: int64({ pointer: true }),
  minLength: int64({ pointer: true }),
  pattern: str(),
  maxItems: int64({ pointer: true }),
  minItems: int64({ pointer: true }),
  uniqueItems: bool(),
  multipleOf: float64({ pointer: true }),
  enum: list(any()),
  maxProperties: int64({ pointer: true }),
  minProperties: int64({ pointer: true }),
  required: list(str()),
  items: nested(),
  allOf: list(nested()),
  oneOf: list(nested()),
  anyOf: list(nested()),
  not: nested(),
  properties: map(nested()),
  additionalProperties: any(),
  patternProperties: map(nested()),
  dependencies: map(any()),
  additionalItems: any(),
  definitions: map(nested()),
  externalDocs: obj(() => EXTERNAL, { pointer: true }),
  example: any(),
  nullable: bool(),
  'x-kubernetes-preserve-unknown-fields': bool({ pointer: true }),
  'x-kubernetes-embedded-resource': bool(),
  'x-kubernetes-int-or-string': bool(),
  'x-kubernetes-list-map-keys': list(str()),
  'x-kubernetes-list-type': str({ pointer: true }),
  'x-kubernetes-map-type': str({ pointer: true }),
  'x-kubernetes-validations': list(
    obj(() => RULE),
    { mergeKey: 'rule' },
  ),
});
