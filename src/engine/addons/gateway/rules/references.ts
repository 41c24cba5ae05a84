import type { Reference } from '../../../api/gateway/fields.ts';
import { GATEWAY_GROUP } from '../../../api/gateway/fields.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';
import type { Failure, GatewayObjects } from './GatewayObjects.ts';

/** Returns the `namespace/name` that a reference of an object names. */
export function targetKey(from: KubeObject, { namespace, name }: Reference): string {
  return `${namespace ?? from.metadata?.namespace}/${name}`;
}

/** Returns `Kind` or `Kind.group`. */
export function kindText({ group, kind }: Pick<Reference, 'group' | 'kind'>): string {
  return group === '' ? kind : `${kind}.${group}`;
}

/** Returns the failure of a reference to another namespace that no ReferenceGrant there permits. */
export function missingGrant(
  from: KubeObject,
  to: Reference,
  objects: GatewayObjects,
): Failure | undefined {
  const own = from.metadata?.namespace;
  if (to.namespace === undefined || to.namespace === own) return undefined;
  const isGranted = objects
    .grants(to.namespace)
    .some(
      ({ spec }) =>
        spec.from.some(
          (f) => f.group === GATEWAY_GROUP && f.kind === from.kind && f.namespace === own,
        ) &&
        spec.to.some(
          (t) => t.group === to.group && t.kind === to.kind && (t.name ?? to.name) === to.name,
        ),
    );
  if (isGranted) return undefined;
  return {
    reason: 'RefNotPermitted',
    message: `No ReferenceGrant in the namespace ${to.namespace} permits ${from.kind}s of ${own} to use the ${to.kind} ${to.name}`,
  };
}
