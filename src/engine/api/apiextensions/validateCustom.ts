import type { FieldError } from '../meta/FieldError.ts';
import { invalid } from '../meta/FieldError.ts';
import type { KubeObject } from '../meta/ObjectMeta.ts';
import { validateRules } from './cel/validateRules.ts';
import type { ScalePaths } from './CustomTraits.ts';
import { checkListTypes } from './schema/checkListTypes.ts';
import { checkValue, NOWHERE } from './schema/checkValue.ts';
import type { SchemaProps } from './schema/SchemaProps.ts';
import { eachSchema, withMeta } from './schema/walkSchema.ts';
import { valueAt } from './valueAt.ts';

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

function checkScale(o: KubeObject, s: ScalePaths | undefined, out: FieldError[]): void {
  for (const path of [s?.specReplicasPath, s?.statusReplicasPath]) {
    const n = path === undefined ? undefined : valueAt(o, path);
    if (typeof n === 'number' && n < 0) {
      out.push(invalid(path!, n, 'should be a non-negative integer'));
    }
  }
}

/**
 * Validates a custom resource by its schema, then by the schema's rules.
 * Models: apiextensions-apiserver pkg/registry/customresource/strategy.go Validate, ValidateUpdate
 */
export function validateCustom(
  o: KubeObject,
  old: KubeObject | undefined,
  schema: SchemaProps,
  scale: ScalePaths | undefined,
): readonly FieldError[] {
  const out: FieldError[] = [];
  checkValue(o, schema, '', out);
  checkScale(o, scale, out);
  const before: FieldError[] = [];
  if (old) checkListTypes(old, schema, '', before);
  if (before.length === 0) checkListTypes(o, schema, '', out);
  if (!hasRules(schema)) return out;
  if (out.some((e) => BLOCKING.has(e.type))) return [...out, invalid(NOWHERE, null, UNCHECKED)];
  validateRules(o, old, withMeta(schema), { path: '', out });
  return out;
}
