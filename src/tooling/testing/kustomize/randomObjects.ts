import type { Dice } from './Dice.ts';

/** An object of a base. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string | undefined };
  readonly [field: string]: unknown;
}

const LONG = 'a text that is long enough to be folded, because it passes column eighty: by far';
const RBAC = 'rbac.authorization.k8s.io';

/** Returns a string that YAML may have to quote, fold or escape, or that names a var. */
export function randomText(d: Dice): string {
  if (d.chance(0.7))
    return d.one('a', 'web', 'x-y', '1', 'true', '$(NAME)', 'http://$(NAME):$(PORT)/$$x');
  if (d.chance(0.5))
    return d.one('', 'yes', '010', '1e3', '1.10', 'null', '2024-01-01', '12:30', LONG, '$(PORT)');
  const pieces = [
    'a',
    ' ',
    '  ',
    '\n',
    ': ',
    ' #',
    '"',
    "'",
    '\\',
    '한',
    '😀',
    '\t',
    '-',
    '{',
    '<<',
    '0',
    '\u00a0',
    LONG,
  ];
  return `${d.one('a', '*', '- ', '1', '=')}${d.several(5, () => d.one(...pieces)).join('')}`;
}

/** Returns labels or annotations. */
export function randomPairs(d: Dice): Record<string, string> {
  const pair = (): [string, string] => [
    d.one('app', 'tier', 'example.com/team'),
    d.one('web', 'db', '1', 'on'),
  ];
  return Object.fromEntries(d.several(2, pair));
}

function container(d: Dice, name: string): object {
  const reference = { name: d.one('conf', 'login'), key: 'A' };
  const env = (key: string): object =>
    d.chance(0.7)
      ? { name: key, value: d.chance(0.9) ? randomText(d) : d.one(1, true, null) }
      : {
          name: key,
          valueFrom: d.one({ configMapKeyRef: reference }, { secretKeyRef: reference }),
        };
  const port = (containerPort: number): object => ({
    containerPort,
    name: d.maybe(0.4, d.one('http', 'admin')),
    protocol: d.maybe(0.4, d.one('TCP', 'UDP')),
  });
  return {
    name,
    image: d.one(
      'nginx',
      'nginx:1.27',
      'redis:7@sha256:ab',
      'host:5000/team/web:v1',
      'nginx-exporter',
    ),
    args: d.maybe(
      0.3,
      d.several(2, () => randomText(d)),
    ),
    env: d.maybe(0.6, d.some(0.5, ['A', 'B', 'C', d.one('A', 'D', 'E')]).map(env)),
    envFrom: d.maybe(0.2, [{ configMapRef: { name: 'conf' } }, { secretRef: { name: 'login' } }]),
    ports: d.maybe(0.4, d.some(0.6, [80, 443, d.one(80, 53, 8080)]).map(port)),
    resources: d.maybe(0.3, d.one({}, null, { limits: { cpu: d.one(1, '1', 0.5, '100m') } })),
    volumeMounts: d.maybe(0.2, [{ name: 'a', mountPath: d.one('/a', '/$(NAME)') }]),
  };
}

/** Returns a Pod's spec, also for use in a patch. */
export function randomPodSpec(d: Dice): object {
  const term = { labelSelector: { matchLabels: { app: 'web' } }, topologyKey: 'zone' };
  const volumes = [
    { name: 'a', ...d.one({ configMap: { name: 'conf' } }, { emptyDir: d.one({}, null) }) },
    { name: 'b', secret: { secretName: 'login' } },
    { name: 'c', persistentVolumeClaim: { claimName: 'data' } },
    { name: 'd', projected: { sources: [{ configMap: { name: 'conf' } }] } },
  ];
  return {
    containers: d.some(0.7, ['app', 'side', 'app-2']).map((name) => container(d, name)),
    initContainers: d.maybe(0.25, d.one(null, [container(d, d.one('init', 'setup'))])),
    volumes: d.maybe(0.4, d.some(0.5, volumes)),
    serviceAccountName: d.maybe(0.4, 'robot'),
    priorityClassName: d.maybe(0.1, 'high'),
    imagePullSecrets: d.maybe(0.15, [{ name: d.one('login', 'other') }]),
    tolerations: d.maybe(0.15, [{ key: d.one('a', 'b'), operator: 'Exists' }]),
    affinity: d.maybe(0.1, {
      podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] },
    }),
    topologySpreadConstraints: d.maybe(0.1, [
      { ...term, whenUnsatisfiable: d.maybe(0.7, 'DoNotSchedule') },
    ]),
  };
}

/** For each `apiVersion kind name`, a function that makes the other fields. */
type Bodies = Readonly<Record<string, () => object>>;

const selector = { matchLabels: { app: 'web' } };

function workloadBodies(d: Dice): Bodies {
  const template = (): object => ({
    metadata: d.maybe(0.8, { labels: { app: 'web' } }),
    spec: randomPodSpec(d),
  });
  const workload = (more = {}): object => ({
    spec: {
      replicas: d.maybe(0.5, d.one(1, 2)),
      selector: d.maybe(0.8, selector),
      template: template(),
      ...more,
    },
  });
  return {
    'apps/v1 Deployment web': workload,
    'apps/v1 Deployment api': workload,
    'apps/v1 StatefulSet db': () =>
      workload({
        serviceName: 'web',
        volumeClaimTemplates: [{ metadata: { name: 'a' }, spec: { storageClassName: 'fast' } }],
      }),
    [d.one(
      'apps/v1 DaemonSet web',
      'apps/v1 ReplicaSet web',
      'batch/v1 Job web',
      'v1 ReplicationController web',
    )]: workload,
    'example.com/v1 Rollout web': workload,
    'batch/v1 CronJob nightly': () => ({
      spec: { jobTemplate: { spec: { template: template() } } },
    }),
    'v1 Pod probe': () => ({ spec: randomPodSpec(d) }),
  };
}

function bodies(d: Dice): Bodies {
  const account = (): object => ({
    kind: 'ServiceAccount',
    name: d.one('robot', 'default'),
    namespace: d.one(undefined, 'default', 'shop'),
  });
  const binding = (kind: string): object => ({
    roleRef: { apiGroup: RBAC, kind, name: 'reader' },
    subjects: [...d.several(2, account), { kind: 'User', name: d.one('ann', 'robot') }],
  });
  const rules = [
    { resources: ['configmaps'], resourceNames: ['conf', 'login', 'disk'], verbs: ['get'] },
  ];
  const service = { name: 'web', namespace: d.one(undefined, 'default', 'shop') };
  const port = (n: number): object => ({
    port: n,
    protocol: d.maybe(0.4, 'TCP'),
    targetPort: d.one(n, 'http', '$(PORT)'),
  });
  return {
    ...workloadBodies(d),
    'v1 Service web': () => ({
      spec: {
        selector: d.maybe(0.8, { app: 'web' }),
        ports: [80, ...d.some(0.5, [443, 53])].map(port),
      },
    }),
    'v1 ConfigMap plain': () => ({ data: { A: randomText(d), B: d.one(1, 2.5, 1e6, null, 'b') } }),
    'v1 ServiceAccount robot': () => ({ imagePullSecrets: d.maybe(0.5, [{ name: 'login' }]) }),
    'v1 Namespace shop': () => ({}),
    'v1 PersistentVolumeClaim data': () => ({
      spec: { storageClassName: 'fast', volumeName: 'disk' },
    }),
    'v1 PersistentVolume disk': () => ({ spec: { storageClassName: 'fast' } }),
    'storage.k8s.io/v1 StorageClass fast': () => ({ parameters: { secretName: 'login' } }),
    'scheduling.k8s.io/v1 PriorityClass high': () => ({ value: 1_000_000 }),
    [`${RBAC}/v1 Role reader`]: () => ({ rules }),
    [`${RBAC}/v1 ClusterRole reader`]: () => ({ rules }),
    [`${RBAC}/v1 RoleBinding reader`]: () => binding(d.one('Role', 'ClusterRole')),
    [`${RBAC}/v1 ClusterRoleBinding reader`]: () => binding('ClusterRole'),
    'autoscaling/v2 HorizontalPodAutoscaler web': () => ({
      spec: { scaleTargetRef: { kind: 'Deployment', name: 'web' } },
    }),
    'policy/v1 PodDisruptionBudget web': () => ({ spec: { selector } }),
    'networking.k8s.io/v1 NetworkPolicy web': () => ({
      spec: { podSelector: d.one({}, selector), ingress: [{ from: [{ podSelector: selector }] }] },
    }),
    'networking.k8s.io/v1 Ingress web': () => ({
      spec: {
        tls: [{ secretName: 'login' }],
        rules: [
          { host: '$(NAME).test', http: { paths: [{ backend: { service: { name: 'web' } } }] } },
        ],
      },
    }),
    'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration check': () => ({
      webhooks: [{ name: d.one('a', 'b'), clientConfig: { service } }],
    }),
    'apiregistration.k8s.io/v1 APIService v1.example.com': () => ({ spec: { service } }),
  };
}

/** Returns objects of many kinds that refer to each other. The first is the Deployment `web`. */
export function randomObjects(d: Dice): Manifest[] {
  const [first, ...others] = Object.entries(bodies(d));
  const home = d.maybe(0.25, d.one('shop', 'default'));
  return [first!, ...d.some(d.one(0.1, 0.3), others)].map(([id, body]) => {
    const [apiVersion = '', kind = '', name = ''] = id.split(' ');
    const metadata = {
      name,
      namespace: d.chance(0.9) ? home : 'other',
      labels: d.maybe(0.5, randomPairs(d)),
      annotations: d.maybe(0.2, d.one({}, { note: d.one(randomText(d), 1, true) })),
      finalizers: d.maybe(0.1, d.some(0.6, ['a', 'b', 'c'])),
    };
    return { apiVersion, kind, metadata, ...body() };
  });
}

/** Returns new random fields for an object's kind, or none. */
export function randomBody(d: Dice, { apiVersion, kind, metadata }: Manifest): object {
  return bodies(d)[`${apiVersion} ${kind} ${metadata.name}`]?.() ?? {};
}
