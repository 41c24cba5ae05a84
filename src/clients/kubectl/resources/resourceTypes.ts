import { requireKind } from '../../../engine/kubectl/typeNames.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { apiVersionOf } from '../../../engine/api/Kind.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import { everyKind } from './customKinds.ts';
import { matchKind } from '../../../engine/api/kindNames.ts';

/** Returns the kind that a user names, or throws kubectl's error. */
export function kindNamed(name: string): Kind {
  return requireKind(everyKind(), name);
}

/** Throws as the verbs do that decode a response into a built-in type. Models: runtime.Scheme */
export function requireBuiltIn(k: Kind, isList = false): void {
  if (!k.custom) return;
  throw new KubectlError(
    `no kind "${k.kind}${isList ? 'List' : ''}" is registered for version "${apiVersionOf(k)}" in scheme "pkg/runtime/scheme.go:111"`,
  );
}

/** `Pod`, `Deployment.apps`. Models: apimachinery schema.GroupKind String */
export function groupKind(k: Kind): string {
  return k.group === '' ? k.kind : `${k.kind}.${k.group}`;
}

/** Returns the built-in or discovered kind that a user names. */
export function findKind(name: string): Kind | undefined {
  return matchKind(everyKind(), name);
}
