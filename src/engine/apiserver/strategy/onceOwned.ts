import type { KubeObject, OwnerReference } from '../../api/meta/ObjectMeta.ts';
import { metaOf } from './metaOf.ts';

/** An object with warnings for the client. */
interface Warned {
  readonly object: KubeObject;
  readonly warnings: readonly string[];
}

/**
 * Removes duplicate owner references and adds a warning. `when` names the stage that found them.
 * Models: apiserver pkg/endpoints/handlers/rest.go dedupOwnerReferencesAndAddWarning
 */
export function onceOwned<T extends Warned>(given: T, when = ''): T {
  const owners = metaOf(given.object).ownerReferences ?? [];
  if (owners.length < 2) return given;
  const unique = new Map<string, OwnerReference>();
  const again: OwnerReference[] = [];
  for (const o of owners) {
    const key = JSON.stringify([
      o.apiVersion,
      o.kind,
      o.name,
      o.uid,
      o.controller,
      o.blockOwnerDeletion,
    ]);
    if (unique.has(key)) again.push(o);
    else unique.set(key, o);
  }
  if (again.length === 0) return given;
  const ownerReferences = [...unique.values()];
  const metadata = { ...metaOf(given.object), ownerReferences };
  const uids = again.map((o) => o.uid).join(', ');
  const text = `.metadata.ownerReferences contains duplicate entries${when}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${uids}`;
  return {
    ...given,
    object: { ...given.object, metadata },
    warnings: [...given.warnings, text],
  };
}
