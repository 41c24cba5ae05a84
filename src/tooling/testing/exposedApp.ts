/** The choices of `exposedApp`. */
export interface Exposed {
  readonly name?: string;
  readonly namespace?: string;
  readonly replicas?: number;
  /** More fields of the Service's spec, of its port, and of the server's container. */
  readonly spec?: object;
  readonly port?: object;
  readonly container?: object;
  /** Adds an Ingress that sends to this port. */
  readonly ingressPort?: number | undefined;
  /** Adds a NetworkPolicy that denies all traffic of the namespace in this direction. */
  readonly denies?: 'Ingress' | 'Egress' | undefined;
}

/** Returns a manifest with a server that listens on 8080, its Service on port 80, and a client Pod. */
export function exposedApp(choices: Exposed = {}): string {
  const { name = 'web', namespace = 'default', replicas = 2, ingressPort, denies } = choices;
  const object = (apiVersion: string, kind: string, spec: object, own = name) =>
    JSON.stringify({ apiVersion, kind, metadata: { name: own, namespace }, spec });
  const labels = { app: name };
  const server = {
    name: 'nginx',
    image: 'nginxinc/nginx-unprivileged',
    ports: [{ name: 'http', containerPort: 8080 }],
    ...choices.container,
  };
  const template = { metadata: { labels }, spec: { containers: [server] } };
  const client = { name: 'client', image: 'curlimages/curl', command: ['sleep', 'infinity'] };
  const ports = [{ port: 80, targetPort: 8080, ...choices.port }];
  const backend = { service: { name, port: { number: ingressPort } } };
  const rules = [
    { host: `${name}.test`, http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } },
  ];
  const networking = 'networking.k8s.io/v1';
  const documents = [
    object('apps/v1', 'Deployment', { replicas, selector: { matchLabels: labels }, template }),
    object('v1', 'Service', { selector: labels, ports, ...choices.spec }),
    object('v1', 'Pod', { containers: [client] }, 'client'),
    ingressPort && object(networking, 'Ingress', { ingressClassName: 'nginx', rules }),
    denies &&
      object(networking, 'NetworkPolicy', { podSelector: {}, policyTypes: [denies] }, 'deny-all'),
  ];
  return documents.flatMap((text) => (text ? `---\n${text}\n` : [])).join('');
}

/** A container that listens only on 127.0.0.1. */
export const ON_LOOPBACK = {
  name: 'python',
  image: 'python:3',
  command: ['python', '-m', 'http.server', '8080', '--bind', '127.0.0.1'],
};

/** A container that runs but never becomes ready. */
export const NEVER_READY = { readinessProbe: { httpGet: { path: '/missing', port: 8080 } } };
