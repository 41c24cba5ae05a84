import type { PolicyRule } from '../../../../engine/api/rbac/policyRule.ts';
import type { DeniedAccess } from '../../../../engine/api/Request.ts';
import { BOOTSTRAPPING } from '../../../../engine/apiserver/rbac/bootstrapObjects.ts';
import type { Binding, Role } from '../../../../engine/apiserver/rbac/RbacAuthorizer.ts';
import { isSubject, ruleAllows } from '../../../../engine/apiserver/rbac/RbacAuthorizer.ts';
import type { RulingOf } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { NearGrant } from '../../../../protocol/nearGrant.ts';
import type { ObjectField } from '../../../../protocol/problems.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { workloadSubjects } from '../WorkloadSubject.ts';

/** A binding, compared with a request. */
interface Compared {
  readonly key: string;
  readonly object: Binding;
  readonly roleKey: string;
  readonly role: Role | undefined;
  readonly namesUser: boolean;
  readonly isInScope: boolean;
  readonly allows: boolean;
}

/** A near grant, and the field that would make it one. */
interface Miss extends ObjectField {
  readonly near: NearGrant;
}

type RuleList = Extract<NearGrant, { is: 'ruleLacks' }>['list'];

const isBuiltIn = ({ metadata }: Role | Binding): boolean =>
  metadata?.labels?.[BOOTSTRAPPING] !== undefined;

function compareBindings(w: WorkloadSubject, { user, access }: DeniedAccess): readonly Compared[] {
  // A binding without a Namespace is often applied to `default` by mistake.
  return [...new Set([access.namespace, w.namespace, '', 'default'])].flatMap((at) =>
    w.evidence.list<Binding>(at ? 'RoleBinding' : 'ClusterRoleBinding', at).map((object) => {
      const { roleRef: { kind, name } = {}, subjects = [] } = object;
      const roleKey = kind === 'Role' ? `Role/${at}/${name}` : `ClusterRole/${name}`;
      const role = w.evidence.get<Role>(roleKey);
      return {
        key: objectKey(object),
        object,
        roleKey,
        role,
        namesUser: subjects.some((subject) => isSubject(subject, user, at)),
        isInScope: at === '' || at === access.namespace,
        allows: role?.rules?.some((rule) => ruleAllows(rule, access)) ?? false,
      };
    }),
  );
}

/** Returns the rules of a bound role that fail only in one list. A built-in role is replaced, not edited. */
function lacking(bound: Compared, { access }: DeniedAccess, list: RuleList): readonly Miss[] {
  const { key, role = {}, roleKey } = bound;
  const opened = (rule: PolicyRule) => ({ ...rule, [list]: list === 'resourceNames' ? [] : ['*'] });
  const index = role.rules?.findIndex((rule) => ruleAllows(opened(rule), access)) ?? -1;
  if (index < 0) return [];
  const near = { is: 'ruleLacks', role: roleKey, list } as const;
  return isBuiltIn(role)
    ? [{ near, object: key, field: ['roleRef', 'name'] }]
    : [{ near, object: roleKey, field: ['rules', index, list] }];
}

const atAccount = (w: WorkloadSubject): ObjectField => ({
  object: w.key,
  field: [...w.field, 'serviceAccountName'],
});

/** Returns the subjects of a binding that have either the account's name or its Namespace. */
function otherSubjects(w: WorkloadSubject, { key, object }: Compared): readonly Miss[] {
  const own = parseKey(w.account).name;
  return (object.subjects ?? []).flatMap(({ kind, name, namespace }, i) => {
    const home = kind === 'ServiceAccount' ? namespace || object.metadata?.namespace : undefined;
    if (name !== own && home !== w.namespace) return [];
    const subject = [kind, home, name].filter(Boolean).join('/');
    // A binding that serves another workload is right as it is. Most Pods have `default` without using it.
    const users = home && name !== 'default' ? workloadSubjects(w.evidence, home) : [];
    if (users.some((other) => other.account === subject)) return [];
    const near = { is: 'otherSubject', binding: key, subject } as const;
    if (own === 'default' && name !== own && w.evidence.get(subject))
      return { near, ...atAccount(w) };
    const wrong = name === own ? (home ? 'namespace' : 'kind') : 'name';
    return { near, object: key, field: ['subjects', i, wrong] };
  });
}

function unboundRoles(w: WorkloadSubject, { access }: DeniedAccess, all: readonly Compared[]) {
  return w.evidence
    .list<Role>('Role', access.namespace)
    .filter((role) => role.rules?.some((rule) => ruleAllows(rule, access)))
    .map(objectKey)
    .filter((role) => !all.some(({ roleKey }) => roleKey === role))
    .map((role): Miss => ({ near: { is: 'roleUnbound', role }, ...atAccount(w) }));
}

/** Returns what nearly allows a request, the most likely mistake first. */
function misses(w: WorkloadSubject, denied: DeniedAccess, all: readonly Compared[]): Miss[] {
  const written = all.filter(({ object }) => !isBuiltIn(object));
  const bound = written.filter((b) => b.namesUser && b.isInScope);
  const inLists = (...lists: RuleList[]) =>
    lists.flatMap((list) => bound.flatMap((b) => lacking(b, denied, list)));
  const roleMissing = ({ key, roleKey }: Compared): Miss => ({
    near: { is: 'roleMissing', binding: key, role: roleKey },
    object: key,
    field: ['roleRef', 'name'],
  });
  const otherScope = ({ key }: Compared): Miss => ({
    near: { is: 'otherScope', binding: key },
    object: key,
    field: denied.access.namespace ? ['metadata', 'namespace'] : ['kind'],
  });
  return [
    ...bound.filter((b) => !b.role).map(roleMissing),
    ...written.filter((b) => b.namesUser && b.allows).map(otherScope),
    ...inLists('verbs', 'apiGroups', 'resourceNames'),
    ...written.filter((b) => b.isInScope && b.allows).flatMap((b) => otherSubjects(w, b)),
    ...unboundRoles(w, denied, all),
    ...inLists('resources'),
  ];
}

/** Judges a refused request of a workload again. Returns undefined if its next one would be allowed. */
export function accessRuling(
  w: WorkloadSubject,
  denied: DeniedAccess,
): RulingOf<'access'> | undefined {
  const account = { kind: 'ServiceAccount', name: parseKey(w.account).name };
  if (!isSubject(account, denied.user, w.namespace)) return undefined;
  const all = compareBindings(w, denied);
  if (all.some((b) => b.namesUser && b.isInScope && b.allows)) return undefined;
  const none: Miss = { near: { is: 'none' }, ...atAccount(w) };
  const { near, ...cause } = misses(w, denied, all)[0] ?? none;
  return {
    rule: 'access',
    source: 'binding' in near ? near.binding : 'role' in near ? near.role : '',
    place: w.key,
    subject: { key: w.key, workload: w.key, count: 1, attempt: 'request' },
    required: denied.access,
    found: { account: w.account, near },
    cause,
    outcome: 'refused',
    action: 0,
  };
}
