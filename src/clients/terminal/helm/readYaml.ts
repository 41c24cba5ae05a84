// Models: sigs.k8s.io/yaml Unmarshal

import { isCollection, isPair, isScalar } from 'yaml';
import { floatText } from '../../../engine/go/floatText.ts';
import type { Json } from '../../../engine/go/json/jsonValue.ts';
import { isMap } from '../../../engine/go/json/jsonValue.ts';
import { mapValues } from '../../../engine/go/template/templateValues.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { deepCopy } from './functions/dicts.ts';

/** Begins the error for valid YAML whose types are not the wanted ones. */
export const YAML_TO_STRUCT = 'error unmarshaling JSON: while decoding JSON: ';

/** Returns the error of Go's JSON decoder for a value of the wrong type. */
export function unmarshalError(v: unknown, target: string, type: string): string {
  const got = Array.isArray(v) ? 'array' : typeof v === 'boolean' ? 'bool' : typeof v;
  return `json: cannot unmarshal ${got} into Go ${target} of type ${type}`;
}

function lastNode(node: unknown): unknown {
  if (isPair(node)) return lastNode(node.value);
  return isCollection(node) ? lastNode(node.items.at(-1)) : node;
}

/** Returns the first document of a text; null when there is none. Aliases are copies. */
export function readYaml(text: string): unknown {
  const [doc] = readManifest(text);
  if (doc?.mistake) throw new Error(doc.mistake.message);
  const last = lastNode(doc?.tree?.contents);
  // The reader ends the last line. A block of text that reaches the end must not gain by that.
  const isCut =
    !text.endsWith('\n') && `${text.replaceAll('\r\n', '\n')}\n`.endsWith(doc?.text ?? '');
  const isOpen = isCut && isScalar(last) && last.type?.startsWith('BLOCK');
  if (!isOpen || last.range?.[1] !== doc?.text.length) return deepCopy(doc?.value ?? null);
  last.value = String(last.value).replace(/\n$/, '');
  return deepCopy(doc!.tree!.toJS({ maxAliasCount: -1 }) as unknown);
}

/** A struct of Go: its type's name and its fields by their names in JSON. */
export interface Struct {
  readonly name: string;
  readonly fields: Readonly<Record<string, Shape>>;
}

/** A type of Go. An array stands for a list of its element. */
type Shape = 'string' | 'bool' | 'interface {}' | 'map[string]string' | Struct | readonly [Shape];

const isList = (shape: Shape): shape is readonly [Shape] => Array.isArray(shape);

function shapeName(shape: Shape): string {
  if (typeof shape === 'string') return shape;
  return isList(shape)
    ? `[]${typeof shape[0] === 'string' ? '' : '*'}${shapeName(shape[0])}`
    : shape.name;
}

/** A number in the place of a text loses its spelling: `1.10` is `1.1`, with the digits of a float32. */
function numberText(n: number): string {
  if (Number.isSafeInteger(n)) return String(n);
  const rounded = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((digits) => Number(n.toPrecision(digits)));
  return floatText(rounded.find((x) => Math.fround(x) === Math.fround(n)) ?? n);
}

function decoded(v: unknown, shape: Shape, owner: string, path: readonly string[]): unknown {
  if (shape === 'interface {}') return v;
  if (v === null) return shape === 'string' ? '' : null;
  if (shape === 'string' && typeof v !== 'object')
    return typeof v === 'number' ? numberText(v) : String(v as string | boolean);
  if (shape === 'bool' && typeof v === 'boolean') return v;
  if (shape === 'map[string]string' && isMap(v))
    return mapValues(v, (x) => decoded(x, 'string', owner, path));
  if (isList(shape)) {
    if (Array.isArray(v)) return v.map((x) => decoded(x, shape[0], owner, path));
  } else if (typeof shape === 'object' && isMap(v)) return decodedFields(v, shape, path);
  const target = path.length > 0 ? `struct field ${owner}.${path.join('.')}` : 'value';
  throw new Error(YAML_TO_STRUCT + unmarshalError(v, target, shapeName(shape)));
}

function decodedFields(v: Json, { name, fields }: Struct, path: readonly string[]): Json {
  const owner = /^\w+\.(\w+)$/.exec(name)?.[1] ?? '';
  const entries = Object.keys(v)
    .sort()
    .flatMap((key) => {
      const field = Object.keys(fields).find((own) => own.toLowerCase() === key.toLowerCase());
      if (field === undefined || v[key] === null) return [];
      return [[field, decoded(v[key], fields[field]!, owner, [...path, field])] as const];
    });
  return Object.fromEntries(entries);
}

/** Reads YAML into a struct. Names match in any case, and unknown ones are dropped. */
export function readStruct(text: string, struct: Struct): Json {
  return (decoded(readYaml(text), struct, '', []) ?? {}) as Json;
}
