import { goValue } from '../../go/json/goValue.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import type { FieldError } from '../meta/FieldError.ts';
import { invalid } from '../meta/FieldError.ts';
import type { ScalePaths } from './CustomTraits.ts';
import { jsonType } from './schema/checkValue.ts';

const REPLICAS_MAX = 2 ** 31 - 1;

const GO_TYPES: Readonly<Record<string, string>> = {
  integer: 'int64',
  number: 'float64',
  string: 'string',
  boolean: 'bool',
  array: '[]interface {}',
  object: 'map[string]interface {}',
  null: '<nil>',
};

/** Returns the value at a path, or why it is not of a Go type. Models: unstructured.NestedInt64 */
function read(o: unknown, path: string, type: string): { value?: unknown; error?: string } {
  const mistake = (at: string, v: unknown, expected: string) => ({
    error: `${at} accessor error: ${goValue(v)} is of the type ${GO_TYPES[jsonType(v)]}, expected ${expected}`,
  });
  let value = o;
  let at = '';
  for (const name of path.slice(1).split('.')) {
    at += `.${name}`;
    if (value === null || value === undefined) return {};
    if (!isMap(value)) return mistake(at, value, 'map[string]interface{}');
    value = value[name];
  }
  return value === undefined || GO_TYPES[jsonType(value)] === type
    ? { value }
    : mistake(at, value, type);
}

/** Validates the values that the scale subresource reads. Models: ValidateScaleSpec, ValidateScaleStatus */
export function checkScale(o: unknown, s: ScalePaths | undefined, out: FieldError[]): void {
  for (const path of [s?.specReplicasPath, s?.statusReplicasPath]) {
    if (!path) continue;
    const { value = 0, error } = read(o, path, 'int64');
    const n = value as number;
    if (error) out.push(invalid(path, n, error));
    else if (n < 0) out.push(invalid(path, n, 'should be a non-negative integer'));
    else if (n > REPLICAS_MAX)
      out.push(invalid(path, n, `should be less than or equal to ${REPLICAS_MAX}`));
  }
  const selector = s?.labelSelectorPath;
  const error = selector && read(o, selector, 'string').error;
  if (error) out.push(invalid(selector, '', error));
}
