import { isMap } from '../../../go/json/jsonValue.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { invalid, required } from '../../meta/FieldError.ts';
import { dns1035Label } from '../../meta/names.ts';
import type { ObjectMeta } from '../../meta/ObjectMeta.ts';
import { pathSegment, validateObjectMeta } from '../../meta/validateObjectMeta.ts';
import type { JsonMap } from './walkSchema.ts';
import type { SchemaProps } from './SchemaProps.ts';
import { eachValue } from './walkSchema.ts';

function mistakeOf(field: 'apiVersion' | 'kind', v: unknown): string | undefined {
  if (typeof v !== 'string') return 'must be a string';
  if (v === '') return 'must not be empty';
  if (field === 'apiVersion') {
    return v.split('/').length > 2 ? `unexpected GroupVersion string: ${v}` : undefined;
  }
  const wrong = dns1035Label(v.toLowerCase()).join(',');
  return wrong ? `may have mixed case, but should otherwise match: ${wrong}` : undefined;
}

function checkResource(v: JsonMap, path: string, out: FieldError[]): void {
  for (const field of ['apiVersion', 'kind'] as const) {
    const why = mistakeOf(field, v[field]);
    if (v[field] === undefined) out.push(required(`${path}.${field}`));
    else if (why) out.push(invalid(`${path}.${field}`, v[field], why));
  }
  if (!isMap(v['metadata'])) return;
  const meta = v['metadata'] as ObjectMeta;
  const named = { ...meta, name: meta.name || 'unnamed' };
  for (const e of validateObjectMeta(named, Boolean(meta.namespace), pathSegment)) {
    out.push({ ...e, field: `${path}.${e.field}` });
  }
}

/**
 * Validates the type and metadata of the resources that an object embeds.
 * Models: apiextensions-apiserver pkg/apiserver/schema/objectmeta Validate
 */
export function checkEmbedded(o: unknown, schema: SchemaProps, out: FieldError[]): void {
  eachValue(o, schema, '', (v, s, path) => {
    if (path !== '' && s['x-kubernetes-embedded-resource'] && isMap(v)) checkResource(v, path, out);
  });
}
