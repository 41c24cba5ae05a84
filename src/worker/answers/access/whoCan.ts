import type { PolicyRule, RoleRef, Subject } from '../../../engine/api/rbac/policyRule.ts';
import type { Access } from '../../../engine/api/rbac/Access.ts';
import { ruleAllows } from '../../../engine/apiserver/rbac/RbacAuthorizer.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import type { Run } from '../../run/Run.ts';

/** One way in which RBAC allows an action: subject, binding, role, rule. */
export interface Grant {
  readonly subject: Subject;
  /** Keys: `RoleBinding/default/readers`, `ClusterRole/view`. */
  readonly binding: string;
  readonly role: string;
  /** The first rule of the role that allows the action, and its index there. */
  readonly rule: PolicyRule;
  readonly index: number;
}

type RbacObject = KubeObject & {
  readonly subjects?: readonly Subject[];
  readonly roleRef?: RoleRef;
  readonly rules?: readonly PolicyRule[];
};

/** Handles `whoCan`: all grants of an action, matched as the API server's authorizer matches. */
export function whoCan(
  { cluster }: Run,
  { access }: { readonly access: Access },
): readonly Grant[] {
  const stored = storedObjects(cluster);
  const bindings = ['clusterrolebindings', 'rolebindings'].flatMap((all) => stored.list(all));
  return bindings.flatMap((object: RbacObject) => {
    const { kind, metadata, roleRef, subjects = [] } = object;
    const namespace = metadata?.namespace ?? '';
    const local = kind === 'RoleBinding' && namespace === access.namespace;
    if (!roleRef || !(local || kind === 'ClusterRoleBinding')) return [];
    const role = `${roleRef.kind === 'Role' ? `Role/${namespace}` : 'ClusterRole'}/${roleRef.name}`;
    const rules = (stored.get(role) as RbacObject | undefined)?.rules ?? [];
    const index = rules.findIndex((r) => ruleAllows(r, access));
    if (index < 0) return [];
    return subjects.map((s) => {
      const subject = s.kind === 'ServiceAccount' && !s.namespace ? { ...s, namespace } : s;
      return { subject, binding: objectKey(object), role, rule: rules[index]!, index };
    });
  });
}
