import { RBAC_GROUP } from '../../api/rbac/subjects.ts';
import type { ApiRequest, UserInfo } from '../../api/Request.ts';
import type { RequestInfo } from '../requestInfo.ts';
import type { Environment } from '../Task.ts';

const ACCOUNT = /^system:serviceaccount:kube-system:(?:coredns|kube-proxy)$/;

/** The Role kube-proxy is the last of the objects. */
const areWritten = (env: Environment): boolean =>
  env.get('roles', 'kube-system', 'kube-proxy') !== undefined;

/** Returns whether a user is CoreDNS or kube-proxy, and its rights are stored. */
export function hasStoredRights({ username }: UserInfo, env: Environment): boolean {
  return ACCOUNT.test(username) && areWritten(env);
}

function create(collection: string, name: string, rest: object): ApiRequest {
  const path = `/apis/${RBAC_GROUP}/v1/${collection}`;
  return { method: 'POST', path, body: { metadata: { name }, ...rest } };
}

const named = (kind: string, name: string) => ({ apiGroup: RBAC_GROUP, kind, name });

function binding(name: string, role: string, account: string): ApiRequest {
  const subjects = [{ kind: 'ServiceAccount', name: account, namespace: 'kube-system' }];
  return create('clusterrolebindings', name, { roleRef: named('ClusterRole', role), subjects });
}

/**
 * Returns the writes of the roles and bindings that kubeadm gives CoreDNS and kube-proxy. They are
 * written when a user first requests an object of RBAC, so that stored clusters get them too.
 * Models: cmd/kubeadm/app/phases/addons
 */
export function addonRightWrites(
  request: ApiRequest,
  info: RequestInfo,
  env: Environment,
): readonly ApiRequest[] {
  if (info.group !== RBAC_GROUP || request.user?.username.startsWith('system:')) return [];
  if (areWritten(env) || !env.get('serviceaccounts', 'kube-system', 'coredns')) return [];
  const verbs = ['list', 'watch'];
  const rules = [
    { apiGroups: [''], resources: ['endpoints', 'services', 'pods', 'namespaces'], verbs },
    { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs },
  ];
  const own = {
    apiGroups: [''],
    resources: ['configmaps'],
    resourceNames: ['kube-proxy'],
    verbs: ['get'],
  };
  const subjects = [named('Group', 'system:bootstrappers:kubeadm:default-node-token')];
  return [
    create('clusterroles', 'system:coredns', { rules }),
    binding('system:coredns', 'system:coredns', 'coredns'),
    binding('kubeadm:node-proxier', 'system:node-proxier', 'kube-proxy'),
    create('namespaces/kube-system/rolebindings', 'kube-proxy', {
      roleRef: named('Role', 'kube-proxy'),
      subjects,
    }),
    create('namespaces/kube-system/roles', 'kube-proxy', { rules: [own] }),
  ];
}
