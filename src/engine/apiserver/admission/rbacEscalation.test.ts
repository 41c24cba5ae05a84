import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';
import { SimulatedServer } from '../../../tooling/testing/golden/SimulatedServer.ts';

const GROUP = 'rbac.authorization.k8s.io';
const READ = { verbs: ['get'], apiGroups: [''], resources: ['pods'] };
const DELETE = { ...READ, verbs: ['delete'] };
const RESOURCES = { verbs: ['*'], apiGroups: ['*'], resources: ['*'] };
const ESCALATES =
  'user "jane" (groups=[]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[""], Resources:["pods"], Verbs:["delete"]}';
const JANE = {
  subjects: [{ kind: 'User', name: 'jane' }],
  roleRef: { kind: 'ClusterRole', name: 'jane' },
};

const holding = (...rules: readonly object[]) => ({
  clusterrolebindings: [named('jane', JANE)],
  clusterroles: [named('jane', { rules }), named('deleter', { rules: [DELETE] })],
  roles: [named('shop/reader', { rules: [READ] }), named('shop/deleter', { rules: [DELETE] })],
});
const may = (verb: string, resource: string, name: string) =>
  holding({ verbs: [verb], apiGroups: [GROUP], resources: [resource], resourceNames: [name] });

describe.each([
  ['Role', 'roles'],
  ['ClusterRole', 'clusterroles'],
])('[AS21] a %s', (kind, resource) => {
  const { outcome } = admissionOf('RBACEscalation', { kind, stored: holding(READ) });
  const object = { rules: [DELETE] };
  const changed = (metadata: object) => ({
    old: named('web', object),
    object: named('web', object, metadata),
  });

  it.each<AdmissionCase>([
    ['may have no rules', { object: {} }, UNCHANGED],
    ["may have its author's permissions", { object: { rules: [READ] } }, UNCHANGED],
    ['may not have more', { object }, ESCALATES],
    ['may not get more', { object, old: { rules: [READ] } }, ESCALATES],
    ['with more cannot be labelled', changed({ labels: { team: 'a' } }), ESCALATES],
    [
      'with more can be orphaned',
      changed({
        ownerReferences: [{ name: 'x' }],
        finalizers: ['orphan'],
        managedFields: [{ manager: 'x' }],
      }),
      UNCHANGED,
    ],
    ['with more can be deleted', { old: object }, UNCHANGED],
    [
      'may have more with escalate',
      { object, stored: may('escalate', resource, 'web') },
      UNCHANGED,
    ],
    [
      'needs that for its own name',
      { object, stored: may('escalate', resource, 'other') },
      ESCALATES,
    ],
    [
      'may have more from the control plane',
      { object, user: { username: 'system:kube-controller-manager', groups: [] } },
      UNCHANGED,
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS21] an aggregation rule', () => {
  const { outcome } = admissionOf('RBACEscalation', { kind: 'ClusterRole', stored: holding(READ) });
  const object = { aggregationRule: { clusterRoleSelectors: [{ matchLabels: { team: 'a' } }] } };
  const REFUSED = 'must have cluster-admin privileges to use the aggregationRule';

  it.each<AdmissionCase>([
    ['needs all permissions', { object }, REFUSED],
    ['needs them to be removed', { old: object, object: {} }, REFUSED],
    ['comes after the rules', { object: { ...object, rules: [DELETE] } }, ESCALATES],
    ['passes with them', { object, stored: holding(RESOURCES) }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe('[AS21] a binding', () => {
  const { outcome } = admissionOf('RBACEscalation', { kind: 'RoleBinding', stored: holding(READ) });
  const to = (kind: string, name: string) => ({ object: { roleRef: { kind, name } } });

  it.each<AdmissionCase>([
    ["grants its author's permissions", to('Role', 'reader'), UNCHANGED],
    ['grants no more', to('Role', 'deleter'), ESCALATES],
    [
      'grants no more in the cluster',
      { ...to('ClusterRole', 'deleter'), kind: 'ClusterRoleBinding' },
      ESCALATES,
    ],
    ['needs its role', to('Role', 'none'), `404 rolebindings.${GROUP} "none" not found`],
    [
      'grants a Role with bind',
      { ...to('Role', 'deleter'), stored: may('bind', 'roles', 'deleter') },
      UNCHANGED,
    ],
    [
      'grants a ClusterRole with bind',
      { ...to('ClusterRole', 'deleter'), stored: may('bind', 'clusterroles', 'deleter') },
      UNCHANGED,
    ],
    [
      'needs bind for that kind',
      { ...to('Role', 'deleter'), stored: may('bind', 'clusterroles', 'deleter') },
      ESCALATES,
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

it('[AS21] the API server takes a patch of only the finalizers of a stronger role', async () => {
  const server = new SimulatedServer([], 0);
  const roles = `/apis/${GROUP}/v1/clusterroles`;
  const patcher = { verbs: ['patch'], apiGroups: [GROUP], resources: ['clusterroles'] };
  for (const body of holding(patcher).clusterroles)
    await server.request({ method: 'POST', path: roles, body });
  await server.request({
    method: 'POST',
    path: `/apis/${GROUP}/v1/clusterrolebindings`,
    body: named('jane', JANE),
  });
  server.user = { username: 'jane', groups: [] };
  const headers = { 'content-type': 'application/merge-patch+json' };
  const patch = (metadata: object) =>
    server.request({ method: 'PATCH', path: `${roles}/deleter`, headers, body: { metadata } });
  expect((await patch({ finalizers: ['example.com/keep'] })).code).toBe(200);
  expect((await patch({ labels: { team: 'a' } })).code).toBe(403);
});
