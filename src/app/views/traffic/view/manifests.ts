/** An object that the view creates. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: 'Service' | 'Deployment' | 'Pod' | 'NetworkPolicy';
  readonly metadata: Readonly<Record<string, unknown>>;
  readonly spec: object;
}

type Labels = Readonly<Record<string, string>>;

/** Number of the example's backends. */
export const BACKENDS = 3;

/** The port on which the backends listen. */
export const HTTP = { port: 80, targetPort: 80 };

/** Returns the `spec` of a Pod that runs, and listens on no port. */
export function idlePod(name: string): object {
  const container = { name, image: 'nicolaka/netshoot', command: ['sleep', 'infinity'] };
  return { terminationGracePeriodSeconds: 1, containers: [container] };
}

/** Returns the field of a Pod's `spec` that spreads the Pods with some labels over the nodes. */
export function spread(matchLabels: Labels): object {
  const constraint = {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels },
  };
  return { topologySpreadConstraints: [constraint] };
}

/** Returns a Deployment of web servers that answer with their name and the client's address. */
export function backends(name: string, labels: Labels, replicas: number): Manifest {
  const containers = [{ name: 'web', image: 'traefik/whoami:v1.11' }];
  const pod = { terminationGracePeriodSeconds: 1, containers, ...spread(labels) };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: pod },
    },
  };
}

/** Returns the client of the example, which runs on a given node if it can. */
export function clientPod(name: string, node?: string): Manifest {
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }];
  const preferred = [{ weight: 100, preference: { matchFields } }];
  const nodeAffinity = { preferredDuringSchedulingIgnoredDuringExecution: preferred };
  const spec = { ...idlePod('client'), ...(node && { affinity: { nodeAffinity } }) };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec };
}

/** Returns the Service of the example with its backends. Its label selects none of the user's Pods. */
export function exampleService(name: string): readonly Manifest[] {
  const selector = { example: name };
  return [
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector, ports: [HTTP] } },
    backends(name, selector, BACKENDS),
  ];
}

/** Returns a policy that lets no connection reach the Pods with some labels. */
export function denyIngress(name: string, matchLabels: Labels): Manifest {
  const spec = { podSelector: { matchLabels }, policyTypes: ['Ingress'] };
  return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name }, spec };
}
