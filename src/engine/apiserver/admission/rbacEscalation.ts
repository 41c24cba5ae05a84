import type { PolicyRule, RoleRef } from '../../api/rbac/policyRule.ts';
import { RBAC_GROUP } from '../../api/rbac/subjects.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import { isTrusted } from '../authorize.ts';
import { escalation } from '../rbac/escalation.ts';
import { decide, rulesOfRef } from '../rbac/RbacAuthorizer.ts';
import { forbiddenBy, notFound } from '../status.ts';
import type { Environment } from '../Task.ts';
import type { AdmissionPlugin } from './Admission.ts';
import type { Attributes } from './Attributes.ts';
import { Refusal } from './Admission.ts';

const ROLES = new Set(['Role', 'ClusterRole']);

interface Ruled extends KubeObject {
  readonly rules?: readonly PolicyRule[];
  readonly aggregationRule?: { readonly clusterRoleSelectors?: readonly unknown[] };
  readonly roleRef?: RoleRef;
}

/** Whether an update changes only what garbage collection changes. Models: IsOnlyMutatingGCFields */
function changesOnlyOwnership(object: KubeObject, old: KubeObject): boolean {
  const { ownerReferences, finalizers, managedFields } = old.metadata ?? {};
  const metadata = { ...object.metadata, ownerReferences, finalizers, managedFields };
  return semanticEqual({ ...object, metadata }, old);
}

/** Whether a user was given the verb (`bind`, `escalate`) on a role. */
function may(
  a: Attributes,
  verb: string,
  resource: string,
  { name, env }: { readonly name: string; readonly env: Environment },
) {
  const access = { verb, resource, group: RBAC_GROUP, subresource: '', path: '' };
  return decide(a.user, { ...access, namespace: a.namespace, name }, env).allowed;
}

function refuse(
  a: Attributes,
  rules: readonly PolicyRule[],
  env: Environment,
): Refusal | undefined {
  const why = escalation(a.user, a.namespace, rules, env);
  return why === undefined ? undefined : new Refusal(forbiddenBy(a.kind, a.name, why));
}

function checkRole(a: Attributes, env: Environment): Refusal | undefined {
  const { rules = [] } = a.object as Ruled;
  if (may(a, 'escalate', a.kind.resource, { name: a.name, env })) return undefined;
  const refusal = refuse(a, rules, env);
  // An aggregation rule can collect any permission, and a user who has them all may also escalate.
  const aggregates = [a.object, a.old].some(
    (role: Ruled | undefined) => role?.aggregationRule?.clusterRoleSelectors?.length,
  );
  if (refusal || !aggregates) return refusal;
  const why = 'must have cluster-admin privileges to use the aggregationRule';
  return new Refusal(forbiddenBy(a.kind, a.name, why));
}

function checkBinding(a: Attributes, env: Environment): Refusal | undefined {
  const ref = (a.object as Ruled).roleRef ?? {};
  const resource = ref.kind === 'ClusterRole' ? 'clusterroles' : 'roles';
  if (may(a, 'bind', resource, { name: ref.name ?? '', env })) return undefined;
  const rules = rulesOfRef(ref, a.namespace, env);
  if (!rules) return new Refusal(notFound(a.kind, ref.name ?? ''));
  return refuse(a, rules, env);
}

/**
 * Prevents users from granting permissions that they lack, unless they may `escalate` or `bind` the
 * role.
 * Models: pkg/registry/rbac policybased storages
 */
export const rbacEscalation: AdmissionPlugin = {
  name: 'RBACEscalation',
  kinds: [...ROLES, 'RoleBinding', 'ClusterRoleBinding'],
  admit(a, env) {
    if (a.operation === 'DELETE' || isTrusted(a.user)) return a.object;
    if (a.old && changesOnlyOwnership(a.object!, a.old)) return a.object;
    const refusal = ROLES.has(a.kind.kind) ? checkRole(a, env) : checkBinding(a, env);
    return refusal ?? a.object;
  },
};
