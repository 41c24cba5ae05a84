import type { SchemaProps } from '../schema/SchemaProps.ts';
import { otherSchema, withMeta } from '../schema/walkSchema.ts';
import type { CelType } from './CelType.ts';
import {
  BOOL,
  BYTES,
  DOUBLE,
  DURATION,
  DYN,
  INT,
  listType,
  mapType,
  objectType,
  optionalOf,
  STRING,
  TIMESTAMP,
} from './CelType.ts';
import type { Variables } from './checkCel.ts';

const KEYWORDS =
  /^(?:true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/;

const ESCAPES = new Map([
  ['__', '__underscores__'],
  ['.', '__dot__'],
  ['-', '__dash__'],
  ['/', '__slash__'],
]);

/**
 * Returns a property's name in expressions, or undefined when it cannot be referenced.
 * Models: apiserver pkg/cel Escape
 */
export function escapedName(name: string): string | undefined {
  if (!/^[A-Za-z_][\w./-]*$/.test(name)) return undefined;
  if (KEYWORDS.test(name)) return `__${name}__`;
  return name.replace(/__|[./-]/g, (s) => ESCAPES.get(s)!);
}

const TEXTS: Readonly<Record<string, CelType>> = {
  byte: BYTES,
  duration: DURATION,
  date: TIMESTAMP,
  'date-time': TIMESTAMP,
};

const PLAIN: Readonly<Record<string, CelType>> = { boolean: BOOL, number: DOUBLE, integer: INT };

/** An embedded resource has a name and a type, regardless of its schema. */
function whole(s: SchemaProps): SchemaProps {
  return s['x-kubernetes-embedded-resource'] ? withMeta(s) : s;
}

function objectOf(s: SchemaProps, path: string): CelType | undefined {
  const other = otherSchema(s);
  if (other) {
    const value = typeOfSchema(other, `${path}.@elem`);
    return value && mapType(STRING, value);
  }
  const fields = new Map<string, CelType>();
  for (const [k, p] of Object.entries(s.properties ?? {})) {
    const name = escapedName(k);
    const t = name === undefined ? undefined : typeOfSchema(p, `${path}.${name}`);
    if (t) fields.set(name!, t);
  }
  return objectType(path, fields);
}

/**
 * The type of a schema's values; undefined when expressions cannot see them.
 * Models: apiserver pkg/cel/common SchemaDeclType
 */
function typeOfSchema(given: SchemaProps, path: string): CelType | undefined {
  if (given['x-kubernetes-int-or-string']) return DYN;
  const s = whole(given);
  switch (s.type) {
    case 'array': {
      const item = s.items && typeOfSchema(s.items, `${path}.@idx`);
      return item && listType(item);
    }
    case 'object':
      return objectOf(s, path);
    case 'string':
      return TEXTS[s.format ?? ''] ?? STRING;
    default:
      return PLAIN[s.type ?? ''];
  }
}

interface Names {
  readonly plain: Variables;
  readonly optional: Variables;
}

const known = new WeakMap<SchemaProps, Names>();

/** Returns the variables of a schema node's rules. With `optional` the old value may be absent. */
export function ruleVariables(s: SchemaProps, optional: boolean): Variables {
  let names = known.get(s);
  if (!names) {
    const self = typeOfSchema(s, 'selfType') ?? DYN;
    names = {
      plain: new Map([
        ['self', self],
        ['oldSelf', self],
      ]),
      optional: new Map([
        ['self', self],
        ['oldSelf', optionalOf(self)],
      ]),
    };
    known.set(s, names);
  }
  return optional ? names.optional : names.plain;
}
