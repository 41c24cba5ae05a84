import { base64Encode } from '../../go/base64.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import { KUBEADM_KUBELET_CONFIG } from '../kubeletDefaults.ts';
import type { KubeObject } from '../meta/ObjectMeta.ts';
import { RBAC_GROUP } from '../rbac/subjects.ts';
import type { Manifest } from './Manifest.ts';
import { configMap } from './Manifest.ts';

/** The group that kubeadm's tokens have. */
export const NODE_TOKEN_GROUP = 'system:bootstrappers:kubeadm:default-node-token';

const BASE = `/apis/${RBAC_GROUP}/v1`;
const CERTIFICATE_ROLE = 'system:certificates.k8s.io:certificatesigningrequests:';

const subject = (kind: string, name: string) => ({ apiGroup: RBAC_GROUP, kind, name });
const TOKENS = subject('Group', NODE_TOKEN_GROUP);
const NODES = subject('Group', 'system:nodes');

function objectAt(collection: string, name: string, rest: object): Manifest {
  const object = { metadata: { name: `kubeadm:${name}` }, ...rest } as KubeObject;
  return { path: `${BASE}/${collection}`, object };
}

function clusterBinding(name: string, role: string, to: object): Manifest {
  const rest = { roleRef: subject('ClusterRole', role), subjects: [to] };
  return objectAt('clusterrolebindings', name, rest);
}

/** Returns a Role that allows to get one object (`namespace/resource/name`), and its binding. */
export function readRight(name: string, object: string, subjects: readonly object[] = [TOKENS]) {
  const [namespace, resource, own] = object.split('/');
  const rule = { verbs: ['get'], apiGroups: [''], resources: [resource], resourceNames: [own] };
  const binding = { roleRef: subject('Role', `kubeadm:${name}`), subjects };
  return [
    objectAt(`namespaces/${namespace}/roles`, name, { rules: [rule] }),
    objectAt(`namespaces/${namespace}/rolebindings`, name, binding),
  ];
}

/** The rights of the group in `admin.conf`. */
export const CLUSTER_ADMINS = clusterBinding(
  'cluster-admins',
  'cluster-admin',
  subject('Group', 'kubeadm:cluster-admins'),
);

/**
 * Returns the roles and bindings of kubelets and of bootstrap tokens.
 * Models: cmd/kubeadm/app/phases/bootstraptoken, uploadconfig, kubelet/config.go
 */
export function kubeletRights(): readonly Manifest[] {
  const getNodes = { verbs: ['get'], apiGroups: [''], resources: ['nodes'] };
  const server = subject('User', 'kube-apiserver-kubelet-client');
  return [
    ...readRight('nodes-kubeadm-config', 'kube-system/configmaps/kubeadm-config', [TOKENS, NODES]),
    ...readRight('kubelet-config', 'kube-system/configmaps/kubelet-config', [NODES, TOKENS]),
    objectAt('clusterroles', 'get-nodes', { rules: [getNodes] }),
    clusterBinding('get-nodes', 'kubeadm:get-nodes', TOKENS),
    clusterBinding('kubelet-bootstrap', 'system:node-bootstrapper', TOKENS),
    clusterBinding('node-autoapprove-bootstrap', `${CERTIFICATE_ROLE}nodeclient`, TOKENS),
    clusterBinding(
      'node-autoapprove-certificate-rotation',
      `${CERTIFICATE_ROLE}selfnodeclient`,
      NODES,
    ),
    clusterBinding('apiserver-kubelet-client', 'system:kubelet-api-admin', server),
  ];
}

/** Returns the roles and bindings with which a machine joins. */
export function joinRights(): readonly Manifest[] {
  const anyone = subject('User', 'system:anonymous');
  return [
    ...kubeletRights(),
    ...readRight('bootstrap-signer-clusterinfo', 'kube-public/configmaps/cluster-info', [anyone]),
  ];
}

/** Returns the ConfigMap from which a joining machine learns the API's address and authority. */
export function clusterInfo(server: string, authority: string): Manifest {
  const cluster = { 'certificate-authority-data': base64Encode(authority), server };
  const empty = { contexts: null, 'current-context': '', users: null };
  const config = { apiVersion: 'v1', kind: 'Config', clusters: [{ cluster, name: '' }], ...empty };
  return configMap('kube-public', 'cluster-info', { kubeconfig: goYaml(config) });
}

/** Returns the ConfigMap with the configuration of all kubelets. */
export function kubeletConfig(config = KUBEADM_KUBELET_CONFIG): Manifest {
  const shared = { ...config, containerRuntimeEndpoint: '' };
  return configMap('kube-system', 'kubelet-config', { kubelet: goYaml(shared) });
}
