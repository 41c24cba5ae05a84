import type { DaemonSet } from '../api/apps/daemonset/fields.ts';
import type { Deployment } from '../api/apps/deployment/fields.ts';
import type { Manifest } from '../api/kubeadm/Manifest.ts';

/**
 * Whether everything that manifests start runs; `get` reads an object by its key in the store.
 * Without a proxy CoreDNS never becomes available, so it only has to exist.
 */
export function addonsReady(
  manifests: readonly Manifest[],
  get: (key: string) => unknown,
  hasProxy = true,
): boolean {
  return manifests.every(({ path, object }) => {
    const resource = path.slice(path.lastIndexOf('/') + 1);
    const { name } = object.metadata!;
    const namespace = /\/namespaces\/([^/]+)/.exec(path)?.[1];
    const place = namespace === undefined ? name : `${namespace}/${name}`;
    const o = get(`/registry/${resource}/${place}`);
    if (o === undefined) return false;
    if (resource === 'deployments') return !hasProxy || isAvailable(o as Deployment);
    return resource !== 'daemonsets' || isEverywhere(o as DaemonSet);
  });
}

function isAvailable({ spec, status }: Deployment): boolean {
  return status?.availableReplicas === spec?.replicas;
}

function isEverywhere({ metadata, status }: DaemonSet): boolean {
  const { observedGeneration, desiredNumberScheduled, numberReady = 0 } = status ?? {};
  return observedGeneration === metadata?.generation && numberReady === desiredNumberScheduled;
}
