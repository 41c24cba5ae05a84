import { base64Encode } from '../../go/base64.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import { AUTHORITY_PEM, CLUSTER_CA } from '../../api/certificates/placeholders.ts';
import { API_PORT } from '../../api/kubeconfig/clusterEndpoint.ts';
import {
  KUBELET_CLIENT_PEM,
  KUBELET_FOLDER,
  KUBELET_KUBECONFIG,
  KUBERNETES_FOLDER,
  PKI_FOLDER,
} from '../../api/nodePaths.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import { CERTIFICATES, isKubeconfig, keyPair, pairFiles } from './certificateFiles.ts';
import type { FileSet, NodeSetup } from './FileSet.ts';
import { fileOf, linkOf, PRIVATE } from './FileSet.ts';
import {
  ADMIN_CREDENTIALS,
  ADMINISTRATOR,
  ROOT_KUBECONFIG,
} from '../../api/kubeconfig/administrator.ts';

/** Returns a kubeconfig with one context. `authority` is the PEM of the cluster's CA. */
export function kubeconfigText(
  server: string,
  authority: string,
  name: string,
  user: object,
): string {
  const context = `${name}@kubernetes`;
  const cluster = { 'certificate-authority-data': base64Encode(authority), server };
  return goYaml({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'kubernetes', cluster }],
    contexts: [{ name: context, context: { cluster: 'kubernetes', user: name } }],
    'current-context': context,
    users: [{ name, user }],
  });
}

/**
 * Returns the kubeconfigs of a control-plane node, except the kubelet's. Only `kubeadm init` writes
 * `super-admin.conf`.
 */
export function kubeconfigFiles(
  { ip, endpoint, at, until }: NodeSetup,
  isFirst: boolean,
  authority = AUTHORITY_PEM,
): FileSet {
  const names = CERTIFICATES.filter(
    ([name]) => isKubeconfig(name) && (isFirst || name !== 'super-admin.conf'),
  );
  return Object.fromEntries(
    names.map(([name, , subject = '']) => {
      const { crt, key } = keyPair(at, subject, CLUSTER_CA, { ...(until && { until }) });
      const user = {
        'client-certificate-data': base64Encode(crt),
        'client-key-data': base64Encode(key),
      };
      const server = name.includes('admin') ? endpoint : `https://${ip}:${API_PORT}`;
      const text = kubeconfigText(server, authority, subject.split('/CN=')[1]!, user);
      return [`${KUBERNETES_FOLDER}/${name}`, fileOf(text, at, PRIVATE)];
    }),
  );
}

/** Returns the kubelet's kubeconfig and certificates after its TLS bootstrap, and the cluster's CA. */
export function kubeletCredentials(
  { name, endpoint, at }: Omit<NodeSetup, 'ip'>,
  authority = AUTHORITY_PEM,
  issued?: string,
): FileSet {
  const username = `system:node:${name}`;
  const { crt, key } = keyPair(at, `/O=system:nodes/CN=${username}`);
  const user = { 'client-certificate': KUBELET_CLIENT_PEM, 'client-key': KUBELET_CLIENT_PEM };
  const stamp = rfc3339(at).slice(0, -1).replace(/[T:]/g, '-');
  const dated = KUBELET_CLIENT_PEM.replace('current', stamp);
  const seconds = Math.floor(at / 1e6);
  const serving = keyPair(at, `/CN=${name}@${seconds}`, `/CN=${name}-ca@${seconds}`);
  return {
    [KUBELET_KUBECONFIG]: fileOf(kubeconfigText(endpoint, authority, username, user), at, PRIVATE),
    [`${PKI_FOLDER}/ca.crt`]: fileOf(authority, at),
    [dated]: fileOf((issued ?? crt) + key, at, PRIVATE),
    [KUBELET_CLIENT_PEM]: linkOf(dated, at),
    ...pairFiles(`${KUBELET_FOLDER}/pki/kubelet`, serving, at),
  };
}

/** Returns the kubeconfig that root has on every node of a ready-made cluster. */
export function rootKubeconfig({ endpoint, at }: NodeSetup): FileSet {
  const text = kubeconfigText(endpoint, AUTHORITY_PEM, ADMINISTRATOR.username, ADMIN_CREDENTIALS);
  return { [ROOT_KUBECONFIG]: fileOf(text, at, PRIVATE) };
}
