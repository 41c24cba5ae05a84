import type { Field, Struct } from '../fields/Field.ts';
import { any, bool, float64, int64, intOrString, list, map, obj, str } from '../fields/Field.ts';
import { kindStruct } from '../meta/ObjectMeta.ts';
import type { SchemaProps } from './schema/SchemaProps.ts';
import { otherSchema } from './schema/walkSchema.ts';

type Flags = Partial<Field>;

/** The type of fields that a schema preserves without declaring them. */
const UNDECLARED = any({ open: true });

/** Whether fields that are not declared are kept here, or were kept further up. */
function keepsOthers(s: SchemaProps, above: boolean): boolean {
  return above || (s['x-kubernetes-preserve-unknown-fields'] ?? false);
}

function listField(s: SchemaProps, name: string, open: boolean): Field {
  const type = s['x-kubernetes-list-type'];
  const flags: Flags =
    type === 'map'
      ? { keys: s['x-kubernetes-list-map-keys'] ?? [] }
      : type === 'set'
        ? { set: true }
        : { atomic: true };
  return list(s.items ? fieldOf(s.items, name, open) : any(), flags);
}

function objectField(s: SchemaProps, name: string, open: boolean): Field {
  const { properties } = s;
  const flags = { pointer: true, atomic: s['x-kubernetes-map-type'] === 'atomic' };
  const other = otherSchema(s);
  if (s['x-kubernetes-embedded-resource']) return obj(() => schemaStruct(s, name), flags);
  if (properties) return obj(() => structOf(properties, name, open), flags);
  if (other) return map(fieldOf(other, name, open), flags);
  return open ? UNDECLARED : any();
}

function fieldOf(s: SchemaProps, name: string, above: boolean): Field {
  const open = keepsOthers(s, above);
  if (s['x-kubernetes-int-or-string']) return intOrString({ pointer: true });
  switch (s.type) {
    case 'object':
      return objectField(s, name, open);
    case 'array':
      return listField(s, name, open);
    case 'string':
      return str({ pointer: true });
    case 'boolean':
      return bool({ pointer: true });
    case 'integer':
      return int64({ pointer: true });
    case 'number':
      return float64({ pointer: true });
    default:
      return open ? UNDECLARED : any();
  }
}

function structOf(
  properties: NonNullable<SchemaProps['properties']>,
  name: string,
  open: boolean,
): Struct {
  const fields = Object.entries(properties).map(([k, s]) => [k, fieldOf(s, `${name}.${k}`, open)]);
  const others = open ? { others: UNDECLARED } : {};
  return { go: name, fields: Object.fromEntries(fields) as Struct['fields'], ...others };
}

/** Converts a custom resource's schema to the struct that server-side apply uses. */
export function schemaStruct(s: SchemaProps, kind: string): Struct {
  const { apiVersion: _, kind: __, metadata: ___, ...own } = s.properties ?? {};
  const { fields, ...others } = structOf(own, kind, keepsOthers(s, false));
  return { ...others, ...kindStruct(kind, fields) };
}
