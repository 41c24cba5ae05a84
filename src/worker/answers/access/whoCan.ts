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

/** A RoleBinding or a ClusterRoleBinding. `binding` and `role` are keys. */
export interface RoleBindingFacts {
  readonly binding: string;
  /** '' for a ClusterRoleBinding. */
  readonly namespace: string;
  readonly subjects: readonly Subject[];
  readonly role: string;
  /** Undefined if the role does not exist. */
  readonly rules: readonly PolicyRule[] | undefined;
}

/** Handles `roleBindings`: all bindings, each with the rules of its role. */
export function roleBindings({ cluster }: Run): readonly RoleBindingFacts[] {
  const stored = storedObjects(cluster);
  const bindings = ['clusterrolebindings', 'rolebindings'].flatMap((all) => stored.list(all));
  return bindings.flatMap((object: RbacObject) => {
    const { metadata, roleRef, subjects = [] } = object;
    if (!roleRef) return [];
    const namespace = metadata?.namespace ?? '';
    const role = `${roleRef.kind === 'Role' ? `Role/${namespace}` : 'ClusterRole'}/${roleRef.name}`;
    const found = stored.get(role) as RbacObject | undefined;
    return {
      binding: objectKey(object),
      namespace,
      subjects: subjects.map((s) =>
        s.kind === 'ServiceAccount' && !s.namespace ? { ...s, namespace } : s,
      ),
      role,
      rules: found && (found.rules ?? []),
    };
  });
}

/** Handles `whoCan`: all grants of an action, matched as the API server's authorizer matches. */
export function whoCan(run: Run, { access }: { readonly access: Access }): readonly Grant[] {
  return roleBindings(run).flatMap(({ binding, namespace, subjects, role, rules = [] }) => {
    if (namespace !== '' && namespace !== access.namespace) return [];
    const index = rules.findIndex((r) => ruleAllows(r, access));
    if (index < 0) return [];
    return subjects.map((subject) => ({ subject, binding, role, rule: rules[index]!, index }));
  });
}
