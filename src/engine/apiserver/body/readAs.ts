import { decode } from '../../api/fields/decode.ts';
import type { Decoded } from '../../api/fields/decodeWithPaths.ts';
import type { Kind } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { Body } from './readBody.ts';

const NONE: readonly string[] = [];

/** The type of a body: a kind, or an options-like object of a subresource. */
export type BodyType = Pick<Kind, 'group' | 'version' | 'kind' | 'fields' | 'custom'>;

/** An object decoded from a body. */
export interface DecodedObject<T = KubeObject> {
  readonly object: T;
  readonly warnings: readonly string[];
}

/** Decodes data by a kind's fields, or by the schema of a custom kind. */
export function readAs(as: BodyType, data: unknown): Decoded {
  return as.custom ? as.custom.decode(data) : decode(as.fields, data, true);
}

/** Formats strict decoding errors as one message. */
export function strictText(
  body: Pick<Body, 'duplicates' | 'yaml'>,
  unknown: readonly string[],
): string {
  const own = unknown.map((f) => `unknown field ${JSON.stringify(f)}`);
  if (!body.yaml || body.duplicates.length === 0) return [...body.duplicates, ...own].join(', ');
  const yaml = `yaml: unmarshal errors:\n${body.duplicates.map((d) => `  ${d}`).join('\n')}`;
  return [yaml, ...own].join(', ');
}

/** Formats strict decoding errors as warnings. */
export function strictWarnings(
  duplicates: readonly string[],
  unknown: readonly string[],
): readonly string[] {
  if (duplicates.length === 0 && unknown.length === 0) return NONE;
  return [...duplicates, ...unknown.map((f) => `unknown field ${JSON.stringify(f)}`)];
}

/** Returns the complaints about a typed object; those about JSON are in the order of its text. */
export function complaints(body: Body, unknown: readonly string[]): readonly string[] {
  const all = strictWarnings(body.duplicates, unknown);
  if (!body.paths || body.duplicates.length === 0 || unknown.length === 0) return all;
  const places = new Map<string, number>();
  body.paths.forEach((path, i) => {
    const field = `field ${JSON.stringify(path)}`;
    places.set(`${places.has(`unknown ${field}`) ? 'duplicate' : 'unknown'} ${field}`, i);
  });
  return all.toSorted((x, y) => (places.get(x) ?? 0) - (places.get(y) ?? 0));
}
