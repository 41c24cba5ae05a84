import { isMap } from '../../go/json/jsonValue.ts';
import { decode } from '../fields/decode.ts';
import type { Decoded } from '../fields/decodeWithPaths.ts';
import { OBJECT_META } from '../meta/ObjectMeta.ts';
import { withoutNulls } from './schema/defaultValue.ts';
import { pruneValue } from './schema/pruneValue.ts';
import type { SchemaProps } from './schema/SchemaProps.ts';

/** Drops empty maps and lists, as Go's JSON does. An empty `managedFields` resets the owners. */
function withoutEmpty(meta: object): object {
  const isEmpty = ([k, v]: [string, unknown]): boolean =>
    k !== 'managedFields' && typeof v === 'object' && Object.keys(v ?? {}).length === 0;
  const all = Object.entries(meta);
  return all.some(isEmpty) ? Object.fromEntries(all.filter((e) => !isEmpty(e))) : meta;
}

/**
 * Reads a custom resource: metadata as every object's, the rest by the schema of its version. Values
 * of a wrong type are found when it is checked. Models: apiextensions-apiserver unstructuredDecoder
 */
export function decodeCustom(
  input: unknown,
  schemaOf: (apiVersion: unknown) => SchemaProps | undefined,
  keepsNulls = false,
): Decoded {
  if (!isMap(input)) return { value: {}, unknown: [], error: 'expected a JSON object' };
  const unknown: string[] = [];
  const { metadata, ...rest } = input;
  const schema = schemaOf(rest['apiVersion']);
  const known = pruneValue(rest, schema, '', { unknown });
  const pruned = (keepsNulls ? known : withoutNulls(known, schema)) as object;
  const meta = decode(OBJECT_META, metadata ?? {}, true);
  unknown.push(...meta.unknown.map((p) => `metadata.${p}`));
  const value = { ...pruned, metadata: withoutEmpty(meta.value as object) };
  return { value, unknown: unknown.sort(), error: meta.error };
}
