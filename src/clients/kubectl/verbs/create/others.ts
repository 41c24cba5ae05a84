import type { Kind } from '../../../../engine/api/Kind.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import { ExitError, KubectlError, UnknownTypeError } from '../../../../engine/kubectl/errors.ts';
import { kindNamed } from '../../resources/resourceTypes.ts';
import { amounts } from '../set/others.ts';
import { generator } from './generator.ts';
import { generatedObject } from '../../../../engine/kubectl/verbs/generating.ts';

/** Models: kubectl pkg/cmd/create/create_serviceaccount.go */
export const CREATE_SERVICE_ACCOUNT: Command = generator({
  flags: {},
  failure: 'failed to create serviceaccount:',
  make: (_, name) => generatedObject('v1', 'ServiceAccount', { name }),
});

/** Models: kubectl pkg/cmd/create/create_quota.go */
export const CREATE_QUOTA: Command = generator({
  flags: { hard: { type: 'string' }, scopes: { type: 'string' } },
  failure: 'failed to create quota:',
  make: (c, name) => {
    const scopes = c.flags.text('scopes');
    const hard = amounts(c.flags.text('hard'));
    const spec = {
      ...(Object.keys(hard).length > 0 ? { hard } : {}),
      ...(scopes === '' ? {} : { scopes: scopes.split(',') }),
    };
    return generatedObject('v1', 'ResourceQuota', { name }, { spec, status: {} });
  },
});

const RBAC = 'rbac.authorization.k8s.io';

const RULES = {
  verb: { type: 'list' },
  resource: { type: 'list' },
  'resource-name': { type: 'array' },
} as const;

/** Resolves a type. Here the error for an unknown one is printed without `error: `. */
function ruledKind(c: Invocation, type: string): Kind {
  try {
    return kindNamed(type);
  } catch (e) {
    if (!(e instanceof UnknownTypeError) || !c.again) throw e;
    throw new ExitError(1, `${e.message}\n`);
  }
}

/** The only resources that kubectl takes with these verbs, as `RESOURCE.GROUP`. The server need not serve them. */
const SPECIAL_VERBS = new Map([
  ['use', ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions']],
  ['bind', [`roles.${RBAC}`, `clusterroles.${RBAC}`]],
  ['escalate', [`roles.${RBAC}`, `clusterroles.${RBAC}`]],
  ['impersonate', ['users', 'serviceaccounts', 'groups', 'userextras.authentication.k8s.io']],
]);

/** Models: CreateRoleOptions.validateResource */
function ruledResource(c: Invocation, type: string, verbs: readonly string[]) {
  const isSpecial = verbs.some((verb) => SPECIAL_VERBS.get(verb)?.includes(type));
  const [name = '', rest = ''] = type.split(/\.(.*)/);
  const { resource, group } = isSpecial ? { resource: name, group: rest } : ruledKind(c, type);
  const full = group ? `${resource}.${group}` : resource;
  const wrong = verbs.find((verb) => SPECIAL_VERBS.get(verb)?.includes(full) === false);
  if (wrong)
    throw new KubectlError(`can not perform '${wrong}' on '${resource}' in group '${group}'`);
  return { resource, group };
}

/** Returns one rule per group, in the order of the command line. */
function rulesOf(c: Invocation): readonly object[] {
  const all = c.flags.list('verb');
  if (all.length === 0) throw new KubectlError('at least one verb must be specified');
  const verbs = all.includes('*') ? ['*'] : [...new Set(all)];
  const byGroup = new Map<string, string[]>();
  for (const given of c.flags.list('resource')) {
    const [type = '', ...sub] = given.split('/');
    const kind = type === '*' ? undefined : ruledResource(c, type, verbs);
    const group = kind ? kind.group : '*';
    const resource = [kind ? kind.resource : '*', ...sub].join('/');
    byGroup.set(group, [...(byGroup.get(group) ?? []), resource]);
  }
  const names = c.flags.list('resource-name');
  return [...byGroup].map(([group, resources]) => ({
    apiGroups: [group],
    ...(names.length > 0 ? { resourceNames: names } : {}),
    resources: [...new Set(resources)],
    verbs,
  }));
}

/** Models: kubectl pkg/cmd/create/create_role.go */
export const CREATE_ROLE: Command = generator({
  flags: RULES,
  make: (c, name) => {
    const rules = rulesOf(c);
    if (rules.length === 0) throw new KubectlError('at least one resource must be specified');
    return generatedObject(`${RBAC}/v1`, 'Role', { name }, { rules });
  },
});

/** `a=b,c=d`: labels of the ClusterRoles whose rules are taken. */
function aggregationOf(text: string): object {
  const labels = text.split(',').map((pair) => pair.split('='));
  if (labels.some((l) => l.length !== 2)) {
    throw new KubectlError(
      `invalid argument ${JSON.stringify(text)} for "--aggregation-rule" flag: malformed pair, expect string=string\nSee 'kubectl create clusterrole --help' for usage.`,
    );
  }
  return { clusterRoleSelectors: [{ matchLabels: Object.fromEntries(labels) as object }] };
}

/** Models: kubectl pkg/cmd/create/create_clusterrole.go */
export const CREATE_CLUSTER_ROLE: Command = generator({
  flags: { ...RULES, 'non-resource-url': { type: 'list' }, 'aggregation-rule': { type: 'string' } },
  make: (c, name) => {
    if (c.flags.has('aggregation-rule')) {
      const aggregationRule = aggregationOf(c.flags.text('aggregation-rule'));
      return generatedObject(
        `${RBAC}/v1`,
        'ClusterRole',
        { name },
        { aggregationRule, rules: null },
      );
    }
    const urls = c.flags.list('non-resource-url');
    const rules = rulesOf(c);
    if (rules.length === 0 && urls.length === 0) {
      throw new KubectlError('one of resource or nonResourceURL must be specified');
    }
    const paths = urls.length > 0 ? [{ nonResourceURLs: urls, verbs: c.flags.list('verb') }] : [];
    return generatedObject(`${RBAC}/v1`, 'ClusterRole', { name }, { rules: [...rules, ...paths] });
  },
});

const SUBJECTS = {
  clusterrole: { type: 'string' },
  user: { type: 'array' },
  group: { type: 'array' },
  serviceaccount: { type: 'array' },
} as const;

/** Returns the subjects of `--user`, `--group` and `--serviceaccount`. */
export function subjectsOf(c: Invocation): readonly object[] {
  const of = (kind: string, flag: string): object[] =>
    c.flags.list(flag).map((name) => ({ apiGroup: RBAC, kind, name }));
  const accounts = c.flags.list('serviceaccount').map((text) => {
    const [namespace, name, ...more] = text.split(':');
    if (!namespace || !name || more.length > 0) {
      throw new KubectlError('serviceaccount must be <namespace>:<name>');
    }
    return { kind: 'ServiceAccount', name, namespace };
  });
  return [...of('User', 'user'), ...of('Group', 'group'), ...accounts];
}

/** Models: kubectl pkg/cmd/create/create_rolebinding.go */
export const CREATE_ROLE_BINDING: Command = generator({
  flags: { ...SUBJECTS, role: { type: 'string' } },
  failure: 'failed to create rolebinding:',
  make: (c, name) => {
    const [role, cluster] = [c.flags.text('role'), c.flags.text('clusterrole')];
    if ((role === '') === (cluster === '')) {
      throw new KubectlError('exactly one of clusterrole or role must be specified');
    }
    const ref = role === '' ? { kind: 'ClusterRole', name: cluster } : { kind: 'Role', name: role };
    const roleRef = { apiGroup: RBAC, ...ref };
    const subjects = subjectsOf(c);
    const some = subjects.length > 0 ? { subjects } : {};
    return generatedObject(`${RBAC}/v1`, 'RoleBinding', { name }, { roleRef, ...some });
  },
});

/** Models: kubectl pkg/cmd/create/create_clusterrolebinding.go */
export const CREATE_CLUSTER_ROLE_BINDING: Command = generator({
  flags: SUBJECTS,
  required: ['clusterrole'],
  failure: 'failed to create clusterrolebinding:',
  make: (c, name) => {
    const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', name: c.flags.text('clusterrole') };
    const subjects = subjectsOf(c);
    const some = subjects.length > 0 ? { subjects } : {};
    return generatedObject(`${RBAC}/v1`, 'ClusterRoleBinding', { name }, { roleRef, ...some });
  },
});

function numberOrText(text: string): number | string {
  return /^\d+$/.test(text) ? Number(text) : text;
}

/** Models: kubectl pkg/cmd/create/create_pdb.go */
export const CREATE_PDB: Command = generator({
  flags: {
    selector: { type: 'string' },
    'min-available': { type: 'string' },
    'max-unavailable': { type: 'string' },
  },
  failure: 'failed to create poddisruptionbudgets:',
  make: (c, name) => {
    const selector = c.flags.text('selector');
    const [min, max] = [c.flags.text('min-available'), c.flags.text('max-unavailable')];
    if (selector === '') throw new KubectlError('a selector must be specified');
    if (min === '' && max === '') {
      throw new KubectlError('one of min-available or max-unavailable must be specified');
    }
    if (min !== '' && max !== '') {
      throw new KubectlError('min-available and max-unavailable cannot be both specified');
    }
    const matchLabels = Object.fromEntries(selector.split(',').map((p) => p.split(/==?/, 2)));
    const spec = {
      ...(max === '' ? {} : { maxUnavailable: numberOrText(max) }),
      ...(min === '' ? {} : { minAvailable: numberOrText(min) }),
      selector: { matchLabels },
    };
    const status = { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 };
    return generatedObject('policy/v1', 'PodDisruptionBudget', { name }, { spec, status });
  },
});

/** Models: kubectl pkg/cmd/create/create_priorityclass.go */
export const CREATE_PRIORITY_CLASS: Command = generator({
  flags: {
    value: { type: 'int', bits: 32 },
    'global-default': { type: 'bool' },
    description: { type: 'string' },
    'preemption-policy': { type: 'string', initial: 'PreemptLowerPriority' },
  },
  failure: 'failed to create priorityclass:',
  make: (c, name) => {
    const description = c.flags.text('description');
    return generatedObject(
      'scheduling.k8s.io/v1',
      'PriorityClass',
      { name },
      {
        ...(description === '' ? {} : { description }),
        ...(c.flags.bool('global-default') ? { globalDefault: true } : {}),
        preemptionPolicy: c.flags.text('preemption-policy'),
        value: c.flags.int('value'),
      },
    );
  },
});
