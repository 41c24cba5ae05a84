import type { Field, Struct } from '../../../engine/api/fields/Field.ts';
import { isMistyped } from '../../../engine/api/helpers/isSlip.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { apiVersionOf } from '../../../engine/api/Kind.ts';
import { alternativeOf, kindOfObject, KINDS } from '../../../engine/api/kinds.ts';
import { similarNames } from './similarNames.ts';

/** A field that takes any value. */
export const ANY: Field = { type: 'any' };

/** What is known of a custom resource. */
export const ANY_OBJECT: Struct = {
  go: '',
  fields: { metadata: kindOfObject('v1', 'Pod')!.fields.fields['metadata']! },
  others: ANY,
};

/** Whether a group may be that of a custom resource, which can have the name of any built-in kind. */
function isForeign(apiVersion: string, kind: Kind): boolean {
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
  const isBuiltIn = KINDS.some((other) => other.group === group);
  return group.includes('.') && !isBuiltIn && !isMistyped(group, kind.group);
}

/** Returns the kind that a manifest means, although its name or its apiVersion may be wrong. */
export function intendedKind(
  typed: string,
  apiVersion: string,
  customKinds: readonly Kind[],
): Kind | undefined {
  const kinds = [...KINDS, ...customKinds];
  const exact = kinds.find((one) => one.kind === typed && apiVersionOf(one) === apiVersion);
  if (exact) return exact;
  const [name, ...others] = similarNames(typed, [...new Set(kinds.map(({ kind }) => kind))]);
  const kind = kinds.find((one) => one.kind === name);
  return kind && others.length === 0 && !isForeign(apiVersion, kind) ? kind : undefined;
}

/** Returns whether an apiVersion is another served version of a kind, which has other fields. */
export function hasOtherFields(kind: Kind, apiVersion: string): boolean {
  return alternativeOf(apiVersion, kind.resource) !== undefined;
}
