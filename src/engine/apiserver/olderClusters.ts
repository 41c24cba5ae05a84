import { base64Encode } from '../go/base64.ts';
import { AUTHORITY_PEM } from '../api/certificates/placeholders.ts';
import type { ConfigMap } from '../api/core/configmap/fields.ts';
import { PLACEHOLDER_CERTIFICATE } from '../api/core/serviceaccount/token.ts';
import type { ApiRequest } from '../api/Request.ts';
import type { RequestInfo } from './requestInfo.ts';
import type { Environment } from './Task.ts';
import { CLUSTER_ADMINS, clusterInfo } from '../api/kubeadm/joinManifests.ts';
import { CLUSTER_ENDPOINT } from '../api/kubeconfig/clusterEndpoint.ts';

/** Returns whether a path can show a copy of the cluster's authority. */
export function concernsAuthority({ resource, group }: RequestInfo): boolean {
  return (resource === 'configmaps' || resource === 'secrets') && group === '';
}

/**
 * Returns the writes that put the cluster's authority into the ConfigMaps and Secrets of earlier
 * releases, which hold an empty certificate. They are made when a user first reads the objects.
 */
export function authorityWrites(
  { method, user }: ApiRequest,
  { resource, namespace, name }: RequestInfo,
  env: Environment,
): readonly ApiRequest[] {
  if (method !== 'GET' || env.host || user?.username.startsWith('system:')) return [];
  const [old, present] = [PLACEHOLDER_CERTIFICATE, AUTHORITY_PEM].map((pem) =>
    resource === 'secrets' ? base64Encode(pem) : pem,
  );
  const asked = name ? [env.get(resource, namespace, name)] : env.list(resource, namespace);
  return asked.flatMap((o: ConfigMap | undefined) => {
    if (!o || o.data?.['ca.crt'] !== old || o.immutable) return [];
    const path = `/api/v1/namespaces/${o.metadata!.namespace}/${resource}/${o.metadata!.name}`;
    return { method: 'PUT', path, body: { ...o, data: { ...o.data, 'ca.crt': present } } };
  });
}

/** Returns whether a request comes with the certificate in `admin.conf`. */
export function isKubeadmAdmin({ user }: ApiRequest): boolean {
  return user?.groups[0] === 'kubeadm:cluster-admins';
}

/**
 * Returns the writes of that user's binding and of `cluster-info`, in a cluster of a release that had
 * no binding and published no authority there. They are made when either is first needed.
 */
export function kubeadmWrites(
  request: ApiRequest,
  { resource, namespace }: RequestInfo,
  env: Environment,
): readonly ApiRequest[] {
  const readsInfo = resource === 'configmaps' && namespace === 'kube-public';
  if (!readsInfo && !isKubeadmAdmin(request)) return [];
  const { path, object } = CLUSTER_ADMINS;
  const old: ConfigMap | undefined = env.get('configmaps', 'kube-public', 'cluster-info');
  if (!old || env.get('clusterrolebindings', '', object.metadata!.name!)) return [];
  if (/authority-data: \S{200}/.test(old.data?.['kubeconfig'] ?? '')) return [];
  const info = clusterInfo(CLUSTER_ENDPOINT, AUTHORITY_PEM);
  return [
    { method: 'POST', path, body: object },
    { method: 'PUT', path: `${info.path}/cluster-info`, body: info.object },
  ];
}
