import { expect, it } from 'vitest';
import { HostPage } from '../../../tooling/testing/HostPage.ts';

const RBAC = '/apis/rbac.authorization.k8s.io/v1';

it('lists a user exactly where the API server allows the action', () => {
  const page = new HostPage('small');
  const bind = (scope: string, name: string, kind: string, role: string): number =>
    page.call('POST', `${RBAC}/${scope}`, {
      metadata: { name },
      subjects: [{ kind: 'User', name }],
      roleRef: { kind, name: role },
    }).code;
  const rules = [
    { apiGroups: [''], resources: ['pods/log'], verbs: ['get'] },
    { apiGroups: [''], resources: ['secrets'], resourceNames: ['db'], verbs: ['*'] },
  ];
  page.call('POST', `${RBAC}/namespaces/default/roles`, { metadata: { name: 'few' }, rules });
  expect([
    bind('namespaces/default/rolebindings', 'a', 'Role', 'few'),
    bind('namespaces/default/rolebindings', 'b', 'ClusterRole', 'edit'),
    bind('clusterrolebindings', 'c', 'ClusterRole', 'view'),
    bind('namespaces/kube-public/rolebindings', 'd', 'Role', 'few'),
  ]).toEqual([201, 201, 201, 201]);
  const base = { verb: 'get', group: '', resource: 'pods', subresource: '', name: '' };
  const secret = { resource: 'secrets', name: 'db' };
  const actions = [{}, { verb: 'delete' }, { subresource: 'log' }, { resource: 'secrets' }, secret];
  for (const namespace of ['default', 'kube-public', '']) {
    for (const action of actions) {
      const resourceAttributes = { ...base, namespace, ...action };
      const grants = page.order({ ask: 'whoCan', access: { ...resourceAttributes, path: '' } });
      for (const user of ['a', 'b', 'c', 'd']) {
        const { body } = page.call('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {
          spec: { user, resourceAttributes },
        });
        const allowed = grants.some((g) => g.subject.name === user);
        expect(body).toMatchObject({ status: { allowed } });
      }
    }
  }
  const access = { ...base, ...secret, namespace: 'default', path: '' };
  expect(page.order({ ask: 'whoCan', access }).find((g) => g.subject.name === 'a')).toMatchObject({
    binding: 'RoleBinding/default/a',
    role: 'Role/default/few',
    index: 1,
  });
});
