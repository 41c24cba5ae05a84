import type { FieldError } from '../meta/FieldError.ts';
import { invalid } from '../meta/FieldError.ts';
import type { KubeObject } from '../meta/ObjectMeta.ts';
import {
  anyName,
  standardFinalizer,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../meta/validateObjectMeta.ts';
import { validateRules } from './cel/validateRules.ts';
import { checkScale } from './checkScale.ts';
import type { ScalePaths } from './CustomTraits.ts';
import { checkEmbedded } from './schema/checkEmbedded.ts';
import { checkListTypes } from './schema/checkListTypes.ts';
import { checkValue, NOWHERE } from './schema/checkValue.ts';
import type { SchemaProps } from './schema/SchemaProps.ts';
import { eachSchema, withMeta } from './schema/walkSchema.ts';

/** Error types that prevent the evaluation of rules. Models: hasBlockingErr */
const BLOCKING: ReadonlySet<string> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);

const UNCHECKED =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';

const ruled = new WeakMap<SchemaProps, boolean>();

function hasRules(s: SchemaProps): boolean {
  let known = ruled.get(s);
  if (known === undefined) {
    known = false;
    eachSchema(s, '', (x) => void (known ||= (x['x-kubernetes-validations']?.length ?? 0) > 0));
    ruled.set(s, known);
  }
  return known;
}

/** A custom resource. */
export interface Custom extends KubeObject {
  readonly status?: unknown;
}

/** The server reports the errors of the metadata itself, but they also prevent the evaluation of rules. */
function isBlocked(
  { metadata = {} }: Custom,
  old: Custom | undefined,
  errors: readonly FieldError[],
): boolean {
  const ofMetadata = old
    ? validateObjectMetaUpdate(metadata, old.metadata ?? {})
    : validateObjectMeta(metadata, Boolean(metadata.namespace), anyName);
  return [...ofMetadata, ...errors].some((e) => BLOCKING.has(e.type));
}

/** Adds the errors of list types and rules to those of the schema. */
function completed(o: Custom, old: Custom | undefined, schema: SchemaProps, out: FieldError[]) {
  if (checkListTypes(old, schema).length === 0) out.push(...checkListTypes(o, schema));
  if (!hasRules(schema)) return out;
  if (isBlocked(o, old, out)) return [...out, invalid(NOWHERE, null, UNCHECKED)];
  return [...out, ...validateRules(o, old, withMeta(schema)).errors];
}

/**
 * Validates a custom resource by its schema, then by the schema's rules.
 * Models: apiextensions-apiserver pkg/registry/customresource/strategy.go Validate, ValidateUpdate
 */
export function validateCustom(
  o: Custom,
  old: Custom | undefined,
  schema: SchemaProps,
  scale: ScalePaths | undefined,
): readonly FieldError[] {
  const out: FieldError[] = [];
  checkValue(o, schema, { path: '', old }, out);
  checkScale(o, scale, out);
  checkEmbedded(o, schema, out);
  return completed(o, old, schema, out);
}

/** Validates a change through `/status`. Models: status_strategy.go ValidateUpdate */
export function validateCustomStatus(
  o: Custom,
  old: Custom,
  schema: SchemaProps,
  scale: ScalePaths | undefined,
): readonly FieldError[] {
  const own = schema.properties?.['status'];
  const found: FieldError[] = [];
  if (own && o.status !== undefined)
    checkValue(o.status, own, { path: '', old: old.status }, found);
  const out = found.map((e) => ({
    ...e,
    field: e.field === '' || e.field === NOWHERE ? 'status' : `status.${e.field}`,
  }));
  checkScale(o, { ...scale, specReplicasPath: '' }, out);
  return completed(o, old, schema, out);
}

/** Returns the failed rules about values that an update leaves unchanged. */
export function ruleWarnings(o: Custom, old: Custom, schema: SchemaProps): readonly string[] {
  if (!hasRules(schema)) return [];
  const errors: FieldError[] = [];
  checkValue(o, schema, { path: '', old }, errors);
  if (isBlocked(o, old, errors)) return [];
  return validateRules(o, old, withMeta(schema)).warnings.map((e) => `${e.field}: ${e.message}`);
}

/** Warns of new finalizers without a domain. */
export function finalizerWarnings(o: Custom, old: Custom | undefined): readonly string[] {
  return (o.metadata?.finalizers ?? [])
    .filter((name) => !old?.metadata?.finalizers?.includes(name))
    .filter((name) => standardFinalizer(name, '').length > 0)
    .sort()
    .map((name) => {
      const path = name.includes('.') ? ' including a path (/)' : '';
      return `metadata.finalizers: "${name}": prefer a domain-qualified finalizer name${path} to avoid accidental conflicts with other finalizer writers`;
    });
}
