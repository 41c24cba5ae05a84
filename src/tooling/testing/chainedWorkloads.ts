import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';

/** An object with the path of its collection. */
export interface Posted {
  readonly path: string;
  readonly body: KubeObject;
}

function workload(i: number): readonly Posted[] {
  const labels = { app: `a${i}` };
  const posted = (apiVersion: string, kind: string, resource: string, spec: object): Posted => ({
    path: `${apiVersion === 'v1' ? '/api' : '/apis'}/${apiVersion}/namespaces/default/${resource}`,
    body: { apiVersion, kind, metadata: { name: labels.app }, spec } as KubeObject,
  });
  const containers = [{ name: 'web', image: 'nginx:1.27' }];
  const template = { metadata: { labels }, spec: { containers } };
  const from = [{ podSelector: { matchLabels: { app: `a${i - 1}` } } }];
  return [
    posted('apps/v1', 'Deployment', 'deployments', { selector: { matchLabels: labels }, template }),
    posted('v1', 'Service', 'services', { selector: labels, ports: [{ port: 80 }] }),
    posted('networking.k8s.io/v1', 'NetworkPolicy', 'networkpolicies', {
      podSelector: { matchLabels: labels },
      ingress: [{ from }],
    }),
  ];
}

/** Returns Deployments of one Pod, each with a Service and a NetworkPolicy that admits the one before. */
export function chainedWorkloads(count: number): readonly Posted[] {
  return Array.from({ length: count }, (_, i) => workload(i)).flat();
}
