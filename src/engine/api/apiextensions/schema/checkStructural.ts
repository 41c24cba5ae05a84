import { patternMistake } from '../../../go/regexp.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { forbidden, invalid, required } from '../../meta/FieldError.ts';
import type { SchemaProps } from './SchemaProps.ts';
import { otherSchema } from './walkSchema.ts';

type Level = 'root' | 'item' | 'field';

const NO_TYPE: Readonly<Record<Level, string>> = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
};

/** Keywords forbidden inside `anyOf` and similar, each with its error message. */
const NESTED: readonly (readonly [keyof SchemaProps | 'title' | 'description', string])[] = [
  ['type', 'must be empty to be structural'],
  ['additionalProperties', 'must be undefined to be structural'],
  ['default', 'must be undefined to be structural'],
  ['title', 'must be empty to be structural'],
  ['description', 'must be empty to be structural'],
  ['nullable', 'must be false to be structural'],
  ['x-kubernetes-preserve-unknown-fields', 'must be false to be structural'],
  ['x-kubernetes-embedded-resource', 'must be false to be structural'],
  ['x-kubernetes-int-or-string', 'must be false to be structural'],
  ['x-kubernetes-list-map-keys', 'must be empty to be structural'],
  ['x-kubernetes-list-type', 'must be undefined to be structural'],
  ['x-kubernetes-map-type', 'must be undefined to be structural'],
  ['x-kubernetes-validations', 'must be empty to be structural'],
];

const INT_OR_STRING = '[{"type":"integer"},{"type":"string"}]';

/** Whether `anyOf` only restates that a value is an integer or a string. */
function isIntOrString(list: readonly SchemaProps[] | undefined): boolean {
  return JSON.stringify(list) === INT_OR_STRING;
}

function checkNested(s: SchemaProps, path: string, out: FieldError[]): void {
  checkCombinations(s, path, out);
  if (s.items) checkNested(s.items, `${path}.items`, out);
  for (const [k, p] of Object.entries(s.properties ?? {})) {
    checkNested(p, `${path}.properties[${k}]`, out);
  }
  for (const [k, text] of NESTED) {
    if ((s as Record<string, unknown>)[k]) out.push(forbidden(`${path}.${k}`, text));
  }
  if (!s.properties?.['metadata']) return;
  const text = 'must not be specified in a nested context';
  out.push(forbidden(`${path}.properties[metadata]`, text));
}

/** Models: validateValueValidation */
function checkCombinations(s: SchemaProps, path: string, out: FieldError[]): void {
  if (!isIntOrString(s.anyOf))
    s.anyOf?.forEach((x, i) => checkNested(x, `${path}.anyOf[${i}]`, out));
  s.allOf?.forEach((x, i) => {
    if (i > 0 || !isIntOrString(x.anyOf)) checkNested(x, `${path}.allOf[${i}]`, out);
  });
  s.oneOf?.forEach((x, i) => checkNested(x, `${path}.oneOf[${i}]`, out));
  if (s.not) checkNested(s.not, `${path}.not`, out);
  const wrong = s.pattern && patternMistake(s.pattern);
  if (wrong) {
    const text = `must be a valid regular expression, but isn't: ${wrong}`;
    out.push(invalid(`${path}.pattern`, s.pattern, text));
  }
}

/** In an object's metadata, a schema may restrict only the names. */
function checkMetadata(s: SchemaProps, level: Level, path: string, out: FieldError[]): void {
  const meta = s.properties?.['metadata'];
  if (!meta) return;
  const at = `${path}.properties[metadata]`;
  const embedded = s['x-kubernetes-embedded-resource'] === true;
  if ((level === 'root' || embedded) && meta.type !== 'object') {
    out.push(invalid(`${at}.type`, meta.type ?? '', 'must be object'));
  }
  if (level !== 'root') return;
  const { type: _, properties = {}, ...rest } = meta;
  const named = Object.keys(properties).every((k) => k === 'name' || k === 'generateName');
  if (named && Object.keys(rest).length === 0) return;
  const text =
    'must not specify anything other than name and generateName, but metadata is implicitly specified';
  out.push(forbidden(at, text));
}

function checkOwnType(s: SchemaProps, level: Level, path: string, out: FieldError[]): void {
  const { type = '' } = s;
  const at = `${path}.type`;
  if (s['x-kubernetes-embedded-resource'] && type !== 'object') {
    const text = 'must be object if x-kubernetes-embedded-resource is true';
    out.push(type === '' ? required(at, text) : invalid(at, type, text));
  } else if (
    type === '' &&
    !s['x-kubernetes-int-or-string'] &&
    !s['x-kubernetes-preserve-unknown-fields']
  ) {
    out.push(required(at, NO_TYPE[level]));
  }
  if (level === 'root' && type !== '' && type !== 'object') {
    out.push(invalid(at, type, 'must be object at the root'));
  }
}

function check(s: SchemaProps, level: Level, path: string, out: FieldError[]): void {
  if (s.type === 'array' && !s.items) out.push(required(`${path}.items`, 'must be specified'));
  if (s.items) check(s.items, 'item', `${path}.items`, out);
  for (const [k, p] of Object.entries(s.properties ?? {})) {
    check(p, 'field', `${path}.properties[${k}]`, out);
  }
  const other = otherSchema(s);
  if (s.additionalProperties !== undefined && level === 'root') {
    out.push(forbidden(`${path}.additionalProperties`, 'must not be used at the root'));
  }
  if (other) check(other, 'field', `${path}.additionalProperties`, out);
  if (s['x-kubernetes-int-or-string'] && s['x-kubernetes-preserve-unknown-fields']) {
    const at = `${path}.x-kubernetes-preserve-unknown-fields`;
    out.push(invalid(at, true, 'must be false if x-kubernetes-int-or-string is true'));
  }
  checkCombinations(s, path, out);
  checkOwnType(s, level, path, out);
  checkMetadata(s, level, path, out);
}

/**
 * Checks that a schema is structural: every field has a type, outside of value validations.
 * Models: apiextensions-apiserver pkg/apiserver/schema ValidateStructural
 */
export function checkStructural(s: SchemaProps, path: string): readonly FieldError[] {
  const out: FieldError[] = [];
  check(s, 'root', path, out);
  const text = (e: FieldError): string => `${e.field}: ${e.message}`;
  return out.sort((x, y) => (text(x) < text(y) ? -1 : 1));
}
