import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { quoted } from '../../../../engine/kubectl/errors.ts';
import { BuildError } from '../BuildError.ts';

/** A Go type of kustomize's configuration. `name` is how errors call it. */
export interface GoType {
  readonly name: string;
  readonly json: 'string' | 'bool' | 'number' | 'array' | 'object';
  /** The items of a list, or the values of a map. */
  readonly item?: GoType;
  readonly fields?: Readonly<Record<string, GoType>>;
  /** Structs whose fields stand beside its own. */
  readonly embedded?: readonly GoType[];
}

export const STRING: GoType = { name: 'string', json: 'string' };
export const BOOL: GoType = { name: 'bool', json: 'bool' };
export const STRING_MAP: GoType = { name: 'map[string]string', json: 'object', item: STRING };

/** Returns the type of a list. */
export function sliceType(item: GoType, name = `[]${item.name}`): GoType {
  return { name, json: 'array', item };
}

/** Returns the type of a struct. */
export function struct(
  name: string,
  fields: Readonly<Record<string, GoType>>,
  ...embedded: GoType[]
): GoType {
  return { name, json: 'object', fields, embedded };
}

/** `strict` refuses unknown fields; `converting` takes a number or boolean for a string. */
export interface Decoding {
  readonly strict?: boolean;
  readonly converting?: boolean;
}

interface Context extends Decoding {
  /** The innermost struct and the fields that lead to the value. */
  readonly path: readonly string[];
}

const ZERO = { string: '', bool: false, number: 0, array: [], object: {} };

const shortName = (type: GoType): string => type.name.replace(/.*\./, '');

/** Finds a field in any case of letters. Returns the embedded structs on the way, its name and type. */
function findField(type: GoType, key: string): readonly [string[], string, GoType] | undefined {
  const own = Object.entries(type.fields ?? {}).find(
    ([k]) => k.toLowerCase() === key.toLowerCase(),
  );
  if (own) return [[], ...own];
  for (const inner of type.embedded ?? []) {
    const found = findField(inner, key);
    if (found) return [[shortName(inner), ...found[0]], found[1], found[2]];
  }
  return undefined;
}

function decodeFields(value: object, type: GoType, context: Context): object {
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  const decoded = entries.flatMap(([key, v]): [string, unknown][] => {
    if (type.item) return [[key, decode(v, type.item, context)]];
    const field = findField(type, key);
    if (!field && context.strict) throw new BuildError(`json: unknown field ${quoted(key)}`);
    if (!field || v === null) return [];
    const [embedded, name, inner] = field;
    const path = [shortName(type), ...context.path.slice(1), ...embedded, name];
    const converting = context.converting === true && embedded.length === 0;
    return [[name, decode(v, inner, { ...context, path, converting })]];
  });
  return Object.fromEntries(decoded);
}

function decode(value: unknown, type: GoType, context: Context): unknown {
  if (value === null || value === undefined) return ZERO[type.json];
  const json = Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');
  if (context.converting && type.json === 'string' && typeof value !== 'object')
    return String(value as string | number | boolean);
  const isFraction = type.json === 'number' && json === 'number' && !Number.isSafeInteger(value);
  if (json !== type.json || isFraction) {
    const what = isFraction ? `number ${value as number}` : json;
    const where = context.path.length > 0 ? `struct field ${context.path.join('.')}` : 'value';
    throw new BuildError(`json: cannot unmarshal ${what} into Go ${where} of type ${type.name}`);
  }
  if (Array.isArray(value)) return value.map((item: unknown) => decode(item, type.item!, context));
  return isMap(value) ? decodeFields(value, type, context) : value;
}

/**
 * Checks a value against a type, and returns it with the type's spelling of fields and no nulls.
 * Models: encoding/json, sigs.k8s.io/yaml Unmarshal
 */
export function decodeStruct(value: unknown, type: GoType, decoding: Decoding): unknown {
  return decode(value, type, { ...decoding, path: [] });
}
