import { GATEWAY_GROUP } from '../../../engine/api/gateway/fields.ts';

/** An OpenAPI schema as a CustomResourceDefinition holds it. */
export type Schema = Readonly<Record<string, unknown>>;

type Fields = Readonly<Record<string, Schema>>;

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
export const DOMAIN = `${LABEL}(\\.${LABEL})*`;
export const WILDCARD_DOMAIN = `^(\\*\\.)?${DOMAIN}$`;
export const DOMAIN_PATH = `${DOMAIN}\\/[A-Za-z0-9\\/\\-._~%!$&'()*+,;=:]+$`;

export function text(minLength: number, maxLength: number, pattern?: string): Schema {
  return {
    type: 'string',
    ...(minLength > 0 && { minLength }),
    maxLength,
    ...(pattern && { pattern }),
  };
}

export function integer(minimum?: number, maximum?: number): Schema {
  return { type: 'integer', format: 'int32', minimum, maximum };
}

export function choice(values: string, usual?: string): Schema {
  return { type: 'string', enum: values.split(' '), default: usual };
}

/** Adds a description, and other keywords. */
export function about(description: string, schema: Schema, more?: Schema): Schema {
  return { ...schema, description, ...more };
}

/** A field whose name ends with `!` is required. */
export function object(fields: Fields): Schema {
  const names = Object.keys(fields);
  const required = names.filter((n) => n.endsWith('!')).map((n) => n.slice(0, -1));
  const properties = Object.fromEntries(names.map((n) => [n.replace('!', ''), fields[n]]));
  return { type: 'object', properties, ...(required.length > 0 && { required: required.sort() }) };
}

export function list(items: Schema, maxItems?: number, minItems?: number): Schema {
  return { type: 'array', items, maxItems, minItems, 'x-kubernetes-list-type': 'atomic' };
}

export function setOf(items: Schema, maxItems: number): Schema {
  return { ...list(items, maxItems), 'x-kubernetes-list-type': 'set' };
}

export function keyedList(key: string, items: Schema, maxItems: number, minItems?: number): Schema {
  const keyed = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': [key] };
  return { ...list(items, maxItems, minItems), ...keyed };
}

export function mapOf(values: Schema, maxProperties?: number): Schema {
  return { type: 'object', additionalProperties: values, maxProperties };
}

/** Adds CEL rules, by their messages. */
export function checked(schema: Schema, rules: Readonly<Record<string, string>>): Schema {
  const all = Object.entries(rules).map(([message, rule]) => ({ message, rule }));
  return { ...schema, 'x-kubernetes-validations': all };
}

export const STRING: Schema = { type: 'string' };
export const PORT = integer(1, 65_535);
export const NAME = about('The name of the object.', text(1, 253));
export const DOMAIN_NAME = text(1, 253, `^${DOMAIN}$`);
export const HOSTNAME = text(1, 253, WILDCARD_DOMAIN);
export const NAMESPACE = about('The namespace of the object.', text(1, 63, `^${LABEL}$`));
export const CONTROLLER_NAME = text(1, 253, `^${DOMAIN_PATH}`);
export const GROUP = about(
  'The API group; empty for the core group of Services and Secrets.',
  text(0, 253, `^$|^${DOMAIN}$`),
);
export const KIND = about('The kind.', text(1, 63, '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$'));

/** The fields of a reference that names its group and kind. */
export const REFERENCE: Fields = { 'group!': GROUP, 'kind!': KIND, 'name!': NAME };

/** Returns the fields of a reference with a default kind. */
export function referenceTo(kind: 'Gateway' | 'Service' | 'Secret'): Fields {
  const grant =
    kind === 'Gateway' ? 'The Gateway must allow it.' : 'That needs a ReferenceGrant there.';
  return {
    group: { ...GROUP, default: kind === 'Gateway' ? GATEWAY_GROUP : '' },
    kind: { ...KIND, default: kind },
    'name!': about(`The name of the ${kind}.`, NAME),
    namespace: about(`Names another namespace than this object's. ${grant}`, NAMESPACE),
  };
}

export const SELECTOR = about(
  'Selects the namespaces by their labels, if `from` is Selector.',
  object({
    matchExpressions: about(
      'Requirements that must all hold.',
      list(
        object({
          'key!': about('The name of a label.', STRING),
          'operator!': about('In, NotIn, Exists or DoesNotExist.', STRING),
          values: about('The values for In and NotIn.', list(STRING)),
        }),
      ),
    ),
    matchLabels: about('Labels that must all be present.', mapOf(STRING)),
  }),
  { 'x-kubernetes-map-type': 'atomic' },
);

const CONDITION = object({
  'lastTransitionTime!': about('When the status last changed.', STRING, { format: 'date-time' }),
  'message!': about('The details, for people.', text(0, 32_768)),
  observedGeneration: about('The metadata.generation that the controller has judged.', integer(0), {
    format: 'int64',
  }),
  'reason!': about(
    'The cause, as one word.',
    text(1, 1024, '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$'),
  ),
  'status!': about('Whether the condition holds.', choice('True False Unknown')),
  'type!': about(
    'The name of the condition.',
    text(0, 316, `^(${DOMAIN}/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$`),
  ),
});

export function conditions(description: string, minItems?: number): Schema {
  return about(description, keyedList('type', CONDITION, 8, minItems));
}

/** Returns a status whose conditions are pending until a controller writes them. */
export function pendingStatus(types: readonly string[], fields: Fields): Schema {
  const pending = types.map((type) => ({
    lastTransitionTime: '1970-01-01T00:00:00Z',
    message: 'Waiting for controller',
    reason: 'Pending',
    status: 'Unknown',
    type,
  }));
  const own = { ...conditions(`${types.join(' and ')}.`), default: pending };
  return about('What the controller reports.', object({ ...fields, conditions: own }), {
    default: { conditions: pending },
  });
}
