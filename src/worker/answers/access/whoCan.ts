import type { PolicyRule, RoleRef, Subject } from '../../../engine/api/rbac/policyRule.ts';
import type { Access } from '../../../engine/api/rbac/Access.ts';
import { ruleAllows } from '../../../engine/apiserver/rbac/RbacAuthorizer.ts';
import type { Typed } from '../preview/stored.ts';
import { readStored } from '../preview/stored.ts';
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

type RbacObject = Typed & {
  readonly subjects?: readonly Subject[];
  readonly roleRef?: RoleRef;
  readonly rules?: readonly PolicyRule[];
};

/** Handles `whoCan`: all grants of an action, matched as the API server's authorizer matches. */
export function whoCan(
  { cluster }: Run,
  { access }: { readonly access: Access },
): readonly Grant[] {
  const stored: ReadonlyMap<string, RbacObject> = readStored(cluster, {
    at: 0,
    revision: Infinity,
  }).byKey;
  return [...stored].flatMap(([binding, { kind, metadata, roleRef, subjects = [] }]) => {
    const namespace = metadata?.namespace ?? '';
    const local = kind === 'RoleBinding' && namespace === access.namespace;
    if (!roleRef || !(local || kind === 'ClusterRoleBinding')) return [];
    const role = `${roleRef.kind === 'Role' ? `Role/${namespace}` : 'ClusterRole'}/${roleRef.name}`;
    const rules = stored.get(role)?.rules ?? [];
    const index = rules.findIndex((r) => ruleAllows(r, access));
    if (index < 0) return [];
    return subjects.map((s) => {
      const subject = s.kind === 'ServiceAccount' && !s.namespace ? { ...s, namespace } : s;
      return { subject, binding, role, rule: rules[index]!, index };
    });
  });
}
