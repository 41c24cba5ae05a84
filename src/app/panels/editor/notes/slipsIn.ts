import type { Scalar, YAMLMap } from 'yaml';
import { isAlias, isMap, isScalar, isSeq } from 'yaml';
import type { Field, Struct } from '../../../../engine/api/fields/Field.ts';
import type { Kind } from '../../../../engine/api/Kind.ts';
import { apiVersionOf } from '../../../../engine/api/Kind.ts';
import { alternativeOf, KINDS } from '../../../../engine/api/kinds.ts';
import { intendedName, isMistyped } from '../../../../engine/api/helpers/isSlip.ts';

/** A word of a manifest, and the one of the schema that was meant. */
export interface Slip {
  readonly word: Scalar;
  readonly meant: string;
  /** The document's kind, if the word is an apiVersion that does not have it. */
  readonly kind?: string;
}

/** Returns the name that a node is, or the only one of which it is a typing error. */
function nameIn(node: unknown, names: readonly string[]): string | undefined {
  if (!isScalar(node) || typeof node.value !== 'string') return undefined;
  return names.includes(node.value) ? node.value : intendedName(node.value, names);
}

function slipAt(word: unknown, meant: string | undefined): readonly Slip[] {
  // Only a word that is written out, without escapes, can be replaced.
  const isWord =
    isScalar(word) && word.source && word.range![1] - word.range![0] <= word.source.length + 2;
  return isWord && meant !== undefined && word.value !== meant ? [{ word, meant }] : [];
}

/** Whether a value could be that of a field. `port: 80` in a container does not mean `ports`. */
function hasShape(value: unknown, { type }: Field): boolean {
  if (type === 'any' || isAlias(value) || (isScalar(value) && value.value === null)) return true;
  if (type === 'list') return isSeq(value);
  return type === 'struct' || type === 'map' ? isMap(value) : isScalar(value);
}

function slipsInValue(value: unknown, field: Field): readonly Slip[] {
  if (field.enum) return slipAt(value, nameIn(value, field.enum));
  if (field.struct) return isMap(value) ? slipsInStruct(value, field.struct()) : [];
  return isSeq(value) && field.of ? value.items.flatMap((v) => slipsInValue(v, field.of!)) : [];
}

function slipsInStruct(map: YAMLMap, { fields, others }: Struct): readonly Slip[] {
  return map.items.flatMap(({ key, value }) => {
    const name = nameIn(key, Object.keys(fields));
    if (name === undefined) return [];
    const own = slipAt(key, name);
    if (own.length > 0 && (others || map.has(name) || !hasShape(value, fields[name]!))) return [];
    return [...own, ...slipsInValue(value, fields[name]!)];
  });
}

/** Whether a group may be that of a custom resource, which can have the name of any built-in kind. */
function isForeign(apiVersion: string, kind: Kind): boolean {
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
  const isBuiltIn = KINDS.some((other) => other.group === group);
  return group.includes('.') && !isBuiltIn && !isMistyped(group, kind.group);
}

/** Returns the slips in the kind, the apiVersion, the field names and the enum values of a document. */
export function slipsIn(root: unknown): readonly Slip[] {
  if (!isMap(root)) return [];
  const [kindWord, versionWord] = ['kind', 'apiVersion'].map(
    (name) => root.items.find(({ key }) => nameIn(key, [name]))?.value,
  );
  const name = nameIn(kindWord, [...new Set(KINDS.map((k) => k.kind))]);
  const kind = KINDS.find((k) => k.kind === name);
  if (!kind || !isScalar(versionWord)) return [];
  const version = String(versionWord.value);
  if (isForeign(version, kind)) return [];
  // Another served version of the kind has other fields.
  if (alternativeOf(version, kind.resource)) return slipAt(kindWord, name);
  return [
    ...slipAt(versionWord, apiVersionOf(kind)).map((slip) => ({ ...slip, kind: kind.kind })),
    ...slipAt(kindWord, name),
    ...slipsInStruct(root, kind.fields),
  ];
}
