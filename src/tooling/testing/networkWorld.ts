import { kindOfObject } from '../../engine/api/kinds.ts';
import { parseAllDocuments } from 'yaml';
import { proxyConfigText } from '../../engine/api/proxyDefaults.ts';
import type { ProxyMode } from '../../engine/api/ProxyMode.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import { editProxyFile } from '../../engine/kubeproxy/ProxyFile.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { bootedCluster } from './booted.ts';

/** Creates an object. */
export function post(c: Cluster, path: string, body: object): void {
  const { response } = c.kubectl.ask({ method: 'POST', path, body });
  if (response.code !== 201) throw new Error(JSON.stringify(response.body));
}

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly namespace?: string };
}

/** Creates the objects of a manifest, in its order. */
export function postAll(c: Cluster, yaml: string): void {
  for (const document of parseAllDocuments(yaml)) {
    const o = document.toJS() as Manifest;
    const { resource, namespaced } = kindOfObject(o.apiVersion, o.kind)!;
    const root = o.apiVersion === 'v1' ? '/api/v1' : `/apis/${o.apiVersion}`;
    const inside = namespaced ? `/namespaces/${o.metadata.namespace ?? 'default'}` : '';
    post(c, `${root}${inside}/${resource}`, o);
  }
}

/** Switches kube-proxy's mode as an administrator does: edits the ConfigMap and replaces the Pods. */
export function restartInMode({ kubectl, sim }: Cluster, mode: ProxyMode, seconds = 15): void {
  const system = '/api/v1/namespaces/kube-system';
  const data = { 'config.conf': editProxyFile(proxyConfigText('10.244.0.0/16'), { mode }) };
  const headers = { 'content-type': 'application/merge-patch+json' };
  kubectl.ask({
    method: 'PATCH',
    path: `${system}/configmaps/kube-proxy`,
    headers,
    body: { data },
  });
  const query = { labelSelector: 'k8s-app=kube-proxy' };
  kubectl.ask({ method: 'DELETE', path: `${system}/pods`, query });
  sim.runUntil(sim.now + seconds * SECOND);
}

/** A cluster of one control-plane machine and three workers, with kube-proxy and CoreDNS. */
export function networked(seed: number): Cluster {
  return bootedCluster({ seed, controlPlanes: 1, workers: 3, addons: true });
}
