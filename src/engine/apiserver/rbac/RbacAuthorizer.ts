import type { PolicyRule, RoleRef, Subject } from '../../api/rbac/policyRule.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { UserInfo } from '../../api/Request.ts';
import type { Environment } from '../Task.ts';
import { nodeNameOf } from '../../api/helpers/nodeIdentity.ts';
import type { Access, Decision } from '../../api/rbac/Access.ts';
import { BOOTSTRAP_POLICY } from './bootstrapObjects.ts';
import { decideForNode } from './nodeAuthorizer.ts';

/** A Role or ClusterRole. */
export interface Role extends KubeObject {
  readonly rules?: readonly PolicyRule[];
}

/** A RoleBinding or ClusterRoleBinding. */
export interface Binding extends KubeObject {
  readonly subjects?: readonly Subject[];
  readonly roleRef?: RoleRef;
}

type Lookup = Pick<Environment, 'get' | 'list' | 'settings' | 'podsOn'>;

const MASTERS = 'system:masters';
const ALLOWED: Decision = { allowed: true, reason: '' };
const DENIED: Decision = { allowed: false, reason: '' };

function includes(list: readonly string[] | undefined, v: string): boolean {
  return list !== undefined && (list.includes('*') || list.includes(v));
}

function meetsPath(patterns: readonly string[] | undefined, path: string): boolean {
  return (
    patterns?.some(
      (p) => p === '*' || p === path || (p.endsWith('*') && path.startsWith(p.slice(0, -1))),
    ) ?? false
  );
}

function meetsResource(r: PolicyRule, resource: string, subresource: string): boolean {
  const full = subresource === '' ? resource : `${resource}/${subresource}`;
  if (includes(r.resources, full)) return true;
  return subresource !== '' && (r.resources?.includes(`*/${subresource}`) ?? false);
}

/** Models: plugin/pkg/auth/authorizer/rbac RuleAllows */
export function ruleAllows(r: PolicyRule, a: Access): boolean {
  if (!includes(r.verbs, a.verb)) return false;
  if (a.path !== '') return meetsPath(r.nonResourceURLs, a.path);
  if (!includes(r.apiGroups, a.group) || !meetsResource(r, a.resource, a.subresource)) return false;
  return !r.resourceNames?.length || r.resourceNames.includes(a.name);
}

/** Whether a subject of a binding is this user. */
export function isSubject(s: Subject, user: UserInfo, namespace: string): boolean {
  const { name = '' } = s;
  if (s.kind === 'User') return user.username === name;
  if (s.kind === 'Group') return user.groups.includes(name);
  if (s.kind !== 'ServiceAccount') return false;
  const at = s.namespace || namespace;
  return at !== '' && user.username === `system:serviceaccount:${at}:${name}`;
}

function described(s: Subject, namespace: string): string {
  const name =
    s.kind === 'ServiceAccount' ? `${s.name}/${s.namespace || namespace}` : (s.name ?? '');
  return `${s.kind} ${JSON.stringify(name)}`;
}

/** Returns the rules of a role that a binding names. */
export function rulesOfRef(
  ref: RoleRef,
  namespace: string,
  env: Lookup,
): readonly PolicyRule[] | undefined {
  const cluster = ref.kind === 'ClusterRole';
  const resource = cluster ? 'clusterroles' : 'roles';
  const role: Role | undefined = env.get(resource, cluster ? '' : namespace, ref.name ?? '');
  return role && (role.rules ?? []);
}

/**
 * Calls `visitor` with each rule of a user in a namespace and its source, until it returns false.
 * Returns the errors of the user's bindings to roles that do not exist.
 */
function visit(
  user: UserInfo,
  namespace: string,
  env: Lookup,
  visitor: (rule: PolicyRule, why: () => string) => boolean,
): readonly string[] {
  const missing = new Set<string>();
  const each = (bindings: readonly KubeObject[], at: string): boolean => {
    for (const b of bindings as readonly Binding[]) {
      const subject = b.subjects?.find((s) => isSubject(s, user, at));
      const ref = b.roleRef ?? {};
      const rules = subject && rulesOfRef(ref, at, env);
      if (subject && !rules) {
        const resource = `${ref.kind?.toLowerCase()}.rbac.authorization.k8s.io`;
        missing.add(`${resource} ${JSON.stringify(ref.name)} not found`);
      }
      if (!rules) continue;
      const name = b.metadata?.name ?? '';
      const why = (): string => {
        const kind = at === '' ? 'ClusterRoleBinding' : 'RoleBinding';
        const full = at === '' ? name : `${name}/${at}`;
        const role = `${ref.kind} ${JSON.stringify(ref.name)}`;
        return `RBAC: allowed by ${kind} ${JSON.stringify(full)} of ${role} to ${described(subject, at)}`;
      };
      for (const r of rules) if (!visitor(r, why)) return false;
    }
    return true;
  };
  if (each(env.list('clusterrolebindings', ''), '') && namespace !== '')
    each(env.list('rolebindings', namespace), namespace);
  return [...missing];
}

/** Returns all rules that a user has in a namespace. */
export function rulesOf(user: UserInfo, namespace: string, env: Lookup): readonly PolicyRule[] {
  const out: PolicyRule[] = [];
  visit(user, namespace, env, (r) => {
    out.push(r);
    return true;
  });
  return out;
}

/** Models: plugin/pkg/auth/authorizer/rbac */
function decideByRoles(user: UserInfo, a: Access, env: Lookup): Decision {
  let out = DENIED;
  const missing = visit(user, a.namespace, env, (rule, why) => {
    if (!ruleAllows(rule, a)) return true;
    out = { allowed: true, reason: why() };
    return false;
  });
  if (out.allowed || missing.length === 0) return out;
  const errors = missing.length === 1 ? missing[0] : `[${missing.join(', ')}]`;
  return { allowed: false, reason: `RBAC: ${errors}` };
}

let nodeRole: Role | undefined;

/** Where the Node authorizer has no rule of its own, it has the built-in rules of `system:node`. */
function decideAsNode(user: UserInfo, a: Access, env: Lookup): Decision {
  const node = nodeNameOf(user);
  if (node === undefined) return DENIED;
  if (node === '') return { allowed: false, reason: `unknown node for user "${user.username}"` };
  const own = decideForNode(node, a, env);
  if (own !== undefined) return own === true ? ALLOWED : { allowed: false, reason: own };
  nodeRole ??= BOOTSTRAP_POLICY.get('clusterroles', '', 'system:node');
  return nodeRole!.rules!.some((rule) => ruleAllows(rule, a)) ? ALLOWED : DENIED;
}

const AUTHORIZERS: Readonly<Record<string, typeof decideByRoles>> = {
  Node: decideAsNode,
  RBAC: decideByRoles,
  AlwaysAllow: () => ALLOWED,
  AlwaysDeny: () => ({ allowed: false, reason: 'Everything is forbidden.' }),
};

/**
 * Asks the authorizers of `--authorization-mode` in turn; the group system:masters may do everything.
 * Models: apiserver pkg/authorization/union, authorizerfactory
 */
export function decide(user: UserInfo, a: Access, env: Lookup): Decision {
  if (user.groups.includes(MASTERS)) return ALLOWED;
  let reason = '';
  for (const mode of env.settings?.modes ?? ['RBAC']) {
    const decision = AUTHORIZERS[mode]?.(user, a, env) ?? DENIED;
    if (decision.allowed) return decision;
    if (decision.reason !== '') reason += (reason && '\n') + decision.reason;
  }
  return { allowed: false, reason };
}
