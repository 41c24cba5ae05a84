import type { Deployment } from '../api/apps/deployment/fields.ts';
import type { Preset } from '../api/ClusterConfig.ts';
import type { Service } from '../api/core/service/fields.ts';

/** A Deployment with a Service of the same name. */
export interface Workload {
  readonly namespace: string;
  readonly name: string;
  readonly replicas: number;
}

const PER_NAMESPACE = 100;

/** `default/web` has at least this share of all Pods. */
const WEB_SHARE = 1 / 50;

/** Returns the workloads of a preset: `default/web`, then `team-0/app-1` and so on. */
export function workloadsOf({ pods, services }: Preset): readonly Workload[] {
  const others = services - 1;
  const web = Math.min(pods - others, Math.ceil(Math.max(pods * WEB_SHARE, pods / services)));
  const upTo = (i: number): number => Math.floor(((pods - web) * i) / others);
  return Array.from({ length: services }, (_, i) =>
    i === 0
      ? { namespace: 'default', name: 'web', replicas: web }
      : {
          namespace: `team-${Math.floor(i / PER_NAMESPACE)}`,
          name: `app-${i % PER_NAMESPACE}`,
          replicas: upTo(i) - upTo(i - 1),
        },
  );
}

/** Workers that are filled together. Their maps then stay in the processor's cache. */
const BLOCK = 48;

/**
 * Yields the worker of each Pod, and its number there. All workers get equally many. The Pods of
 * `default/web` go to all workers in turn, the others to one block of workers after the other.
 */
export function* placesOf(preset: Preset): Generator<{ worker: number; slot: number }, undefined> {
  const { nodes, pods } = preset;
  const web = workloadsOf(preset)[0]!.replicas;
  for (let n = 0; n < web; n++) yield { worker: n % nodes, slot: Math.floor(n / nodes) };
  for (let first = 0, end = 0; first < nodes; first = end) {
    end = first + 2 * BLOCK > nodes ? nodes : first + BLOCK;
    for (let slot = 0; slot * nodes < pods; slot++) {
      for (let worker = first; worker < end; worker++) {
        const n = slot * nodes + worker;
        if (n >= web && n < pods) yield { worker, slot };
      }
    }
  }
}

/** Returns the requests that create a workload through the API. */
export function manifestsOf({ namespace, name, replicas }: Workload, probes = false) {
  const labels = { app: name };
  const container = {
    name: 'web',
    image: 'nginx:1.27',
    ports: [{ containerPort: 80 }],
    resources: { requests: { cpu: '30m', memory: '64Mi' } },
    ...(probes && { readinessProbe: { httpGet: { path: '/', port: 80 } } }),
  };
  // With service links each container would have 700 environment variables.
  const template = {
    metadata: { labels },
    spec: { containers: [container], enableServiceLinks: false },
  };
  const deployment: Deployment = {
    metadata: { name },
    spec: { replicas, selector: { matchLabels: labels }, template },
  };
  const service: Service = {
    metadata: { name },
    spec: { selector: labels, ports: [{ port: 80 }] },
  };
  return [
    { path: `/apis/apps/v1/namespaces/${namespace}/deployments`, body: deployment },
    { path: `/api/v1/namespaces/${namespace}/services`, body: service },
  ];
}
