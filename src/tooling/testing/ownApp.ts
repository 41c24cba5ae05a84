/** A workload of an application whose images are the user's. */
interface Own {
  readonly port?: number;
  readonly image?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Further fields of its container. */
  readonly more?: object;
  readonly annotation?: string;
  readonly replicas?: number;
  /** Replaces fields of its Service's spec; null leaves the Service out. */
  readonly service?: object | null;
}

/** Returns a Deployment and its Service. */
export function ownObjects(name: string, own: Own = {}) {
  const {
    port = 8080,
    image = `example/${name}-app:1.0`,
    env = {},
    annotation,
    replicas = 1,
    service,
  } = own;
  const labels = { app: name };
  const variables = Object.entries(env).map(([key, value]) => ({ name: key, value }));
  const containers = [
    { name, image, ports: [{ containerPort: port }], env: variables, ...own.more },
  ];
  const annotations = annotation === undefined ? {} : { 'kubarium/stand-in': annotation };
  const template = { metadata: { labels, annotations }, spec: { containers } };
  const metadata = { name, namespace: 'default' };
  const spec = {
    type: 'ClusterIP',
    selector: labels,
    ports: [{ port, targetPort: port, protocol: 'TCP' }],
    ...service,
  };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
    ...(service === null ? [] : [{ apiVersion: 'v1', kind: 'Service', metadata, spec }]),
  ];
}

/** Returns the manifest of such workloads, by name. */
export function ownApp(workloads: Readonly<Record<string, Own>>): string {
  return Object.entries(workloads)
    .flatMap(([name, own]) => ownObjects(name, own))
    .map((o) => `${JSON.stringify(o)}\n`)
    .join('---\n');
}

/** Returns a ring of services `app-0`, `app-1` … in which each calls the next one, and the first also all others. */
export function callingServices(count: number): string {
  const all = Array.from({ length: count }, (_, i) => i);
  const called = (i: number) => (i === 0 ? all.slice(1) : [(i + 1) % count]);
  const env = (i: number) =>
    Object.fromEntries(called(i).map((n) => [`APP_${n}_URL`, `http://app-${n}:8080`]));
  return ownApp(Object.fromEntries(all.map((i) => [`app-${i}`, { env: env(i), replicas: 2 }])));
}
