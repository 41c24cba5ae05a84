/** A manifest of the gallery. Its title and description are texts of the page, by id. */
export interface Template {
  /** Also the name of its file: `templates/<id>.yaml`. */
  readonly id: string;
  readonly group: 'course' | 'workloads' | 'lifecycle' | 'scheduling' | 'network' | 'configuration';
  /** Templates whose add-on is appended: their part from the comment `From here on`. */
  readonly addons?: readonly string[];
}

/** The gallery, in the order in which it is shown. The first one is what the editor opens with. */
export const TEMPLATES: readonly Template[] = [
  { id: 'ubuntu', group: 'course' },
  { id: 'ubuntu-sleep', group: 'course' },
  { id: 'nginx', group: 'course' },
  { id: 'namespace', group: 'course' },
  { id: 'online-shop', group: 'course', addons: ['metrics-server'] },
  { id: 'shop', group: 'course', addons: ['ingress', 'metrics-server'] },
  { id: 'cinema', group: 'course', addons: ['ingress'] },
  { id: 'replicaset', group: 'workloads' },
  { id: 'deployment', group: 'workloads' },
  { id: 'rollout', group: 'workloads' },
  { id: 'service', group: 'workloads' },
  { id: 'statefulset', group: 'workloads' },
  { id: 'daemonset', group: 'workloads' },
  { id: 'job', group: 'workloads' },
  { id: 'job-fails', group: 'workloads' },
  { id: 'autoscaling', group: 'workloads' },
  { id: 'scale-to-zero', group: 'workloads' },
  { id: 'metrics-server', group: 'workloads' },
  { id: 'liveness', group: 'lifecycle' },
  { id: 'readiness', group: 'lifecycle' },
  { id: 'init-containers', group: 'lifecycle' },
  { id: 'sidecar', group: 'lifecycle' },
  { id: 'crash', group: 'lifecycle' },
  { id: 'bad-image', group: 'lifecycle' },
  { id: 'pending', group: 'scheduling' },
  { id: 'too-large', group: 'scheduling' },
  { id: 'toleration', group: 'scheduling' },
  { id: 'spread', group: 'scheduling' },
  { id: 'network-policy', group: 'network' },
  { id: 'load-balancer', group: 'network' },
  { id: 'ingress', group: 'network' },
  { id: 'gateway', group: 'network' },
  { id: 'gateway-canary', group: 'network' },
  { id: 'gateway-https', group: 'network' },
  { id: 'configmap', group: 'configuration' },
  { id: 'volume', group: 'configuration' },
  { id: 'static-volume', group: 'configuration' },
];

/** Returns the manifest of a template with its add-ons. `read` returns the file of a template. */
export async function withAddons(
  id: string,
  read: (id: string) => Promise<string>,
): Promise<string> {
  const { addons = [] } = TEMPLATES.find((t) => t.id === id) ?? {};
  const [own, ...others] = await Promise.all([id, ...addons].map(read));
  return [own, ...others.map((t) => t.slice(t.indexOf('# From here on')))].join('---\n');
}
