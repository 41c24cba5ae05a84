import { parse } from 'yaml';

/** A manifest as plain data. */
export interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string };
}

/** A healthy application. */
export interface Application {
  readonly name: string;
  /** `webhook` is a server behind the Service `hooks/hook`. A `caBundle` of `CA` stands for its certificate. */
  readonly addon?: 'ingress' | 'gateway' | 'metrics-server' | 'webhook';
  /** Only the fields that match are changed, as `Kind/default/name spec.field`. */
  readonly fields?: RegExp;
  /** It works only if a worker can also be drained. */
  readonly isDrained?: true;
  /** What its users request: through the add-on's proxy if it has one, and otherwise from a Pod. */
  readonly urls: readonly string[];
  readonly objects: readonly Manifest[];
}

const VERSIONS: Readonly<Record<string, string>> = {
  HorizontalPodAutoscaler: 'autoscaling/v2',
  PodDisruptionBudget: 'policy/v1',
  MutatingWebhookConfiguration: 'admissionregistration.k8s.io/v1',
  Deployment: 'apps/v1',
  StatefulSet: 'apps/v1',
  DaemonSet: 'apps/v1',
  Ingress: 'networking.k8s.io/v1',
  NetworkPolicy: 'networking.k8s.io/v1',
  Gateway: 'gateway.networking.k8s.io/v1',
  HTTPRoute: 'gateway.networking.k8s.io/v1',
};

/** Returns an object with some fields in YAML's flow style. */
export const object = (kind: string, name: string, rest: string, metadata = ''): Manifest =>
  parse(
    `{ apiVersion: ${VERSIONS[kind] ?? 'v1'}, kind: ${kind}, metadata: { name: ${name}, ${metadata} }, ${rest} }`,
  ) as Manifest;

/** Returns a Service with one port. */
export const service = (name: string, port: string, more = `selector: { app: ${name} }`) =>
  object('Service', name, `spec: { ${more}, ports: [{ ${port} }] }`);

/** Returns a ConfigMap. */
export const configMap = (name: string, data: object) =>
  object('ConfigMap', name, `data: ${JSON.stringify(data)}`);

/** Returns a workload with one container, and perhaps a sidecar. */
export function workload(
  name: string,
  container: string,
  {
    kind = 'Deployment',
    labels = `app: ${name}`,
    spec = 'replicas: 1',
    pod = '',
    sidecar = '',
  } = {},
): Manifest {
  const template = `{ metadata: { labels: { ${labels} } }, spec: { containers: [{ name: ${name}, ${container} }, ${sidecar}], ${pod} } }`;
  return object(
    kind,
    name,
    `spec: { selector: { matchLabels: { ${labels} } }, template: ${template}, ${spec} }`,
  );
}

const probe = (type: string, action: string) => `${type}Probe: { ${action}, periodSeconds: 3 }`;
const secretVariable = (name: string) =>
  `{ name: ${name}, valueFrom: { secretKeyRef: { name: login, key: password } } }`;
/** Returns the fields of a container that answers on a port. */
export const echo = (port: number) =>
  `image: hashicorp/http-echo:1.0, args: ['-listen=:${port}', '-text=hello']`;
const LOGIN = object('Secret', 'login', 'stringData: { password: tulip }');
const STORAGE =
  'accessModes: [ReadWriteOnce], storageClassName: standard, resources: { requests: { storage: 1Gi } }';
const CONFIG_MOUNT = '{ name: config, mountPath: /etc/nginx/conf.d }';

/** The applications in which fields are changed. */
export const APPLICATIONS: readonly Application[] = [
  {
    name: 'static site',
    urls: ['site/'],
    objects: [
      configMap('pages', { 'index.html': 'Welcome' }),
      configMap('server', { 'site.conf': 'server { listen 8080; root /srv/www; }' }),
      service('site', 'port: 80, targetPort: http, protocol: TCP'),
      workload(
        'site',
        `image: nginx:1.27, ports: [{ name: http, containerPort: 8080 }], volumeMounts: [${CONFIG_MOUNT}, { name: pages, mountPath: /srv/www, readOnly: true }]`,
        {
          spec: 'replicas: 2',
          pod: 'volumes: [{ name: config, configMap: { name: server } }, { name: pages, configMap: { name: pages } }]',
        },
      ),
    ],
  },
  {
    name: 'reverse proxy',
    urls: ['front/api/'],
    objects: [
      configMap('proxy', {
        'proxy.conf': 'server { listen 80; location /api/ { proxy_pass http://api:8000/; } }',
      }),
      service('api', 'port: 8000, targetPort: 5000'),
      service('front', 'port: 80'),
      workload('api', `${echo(5000)}, ${probe('readiness', 'tcpSocket: { port: 5000 }')}`),
      workload('front', `image: nginx:1.27, volumeMounts: [${CONFIG_MOUNT}]`, {
        pod: 'dnsPolicy: ClusterFirst, volumes: [{ name: config, configMap: { name: proxy } }]',
      }),
    ],
  },
  {
    name: 'blog',
    urls: ['blog/'],
    objects: [
      LOGIN,
      object('PersistentVolumeClaim', 'data', `spec: { ${STORAGE} }`),
      service('mysql', 'port: 3306'),
      service('blog', 'port: 80, targetPort: 80'),
      workload(
        'mysql',
        `image: mysql:8.4, env: [${secretVariable('MYSQL_ROOT_PASSWORD')}, { name: MYSQL_DATABASE, value: wordpress }], volumeMounts: [{ name: data, mountPath: /var/lib/mysql }]`,
        {
          spec: 'strategy: { type: Recreate }',
          pod: 'volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]',
        },
      ),
      workload(
        'blog',
        `image: wordpress:6.7, env: [{ name: WORDPRESS_DB_HOST, value: mysql }, { name: WORDPRESS_DB_USER, value: root }, ${secretVariable('WORDPRESS_DB_PASSWORD')}]`,
      ),
    ],
  },
  {
    name: 'orders',
    urls: ['orders/'],
    objects: [
      LOGIN,
      configMap('settings', { DB_HOST: 'postgres-0.postgres', DB_PORT: '5432' }),
      service('postgres', 'port: 5432', 'clusterIP: None, selector: { app: postgres }'),
      service('orders', 'port: 80, targetPort: 3000'),
      workload(
        'postgres',
        `image: postgres:17, env: [${secretVariable('POSTGRES_PASSWORD')}], ${probe('readiness', 'exec: { command: [pg_isready] }')}, volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]`,
        {
          kind: 'StatefulSet',
          spec: `serviceName: postgres, volumeClaimTemplates: [{ metadata: { name: data }, spec: { ${STORAGE} } }]`,
        },
      ),
      workload(
        'orders',
        'image: example/orders:1.0, ports: [{ containerPort: 3000 }], envFrom: [{ configMapRef: { name: settings } }]',
      ),
    ],
  },
  {
    name: 'shop behind an Ingress',
    addon: 'ingress',
    urls: ['shop.test/store/'],
    objects: [
      service('store', 'name: web, port: 8080, targetPort: 80'),
      workload(
        'store',
        `image: httpd:2.4, imagePullPolicy: IfNotPresent, ${probe('liveness', 'httpGet: { path: /index.html, port: 80, scheme: HTTP }')}`,
      ),
      object(
        'Ingress',
        'shop',
        "spec: { ingressClassName: nginx, rules: [{ host: shop.test, http: { paths: [{ path: '/store(/|$)(.*)', pathType: ImplementationSpecific, backend: { service: { name: store, port: { name: web } } } }] } }] }",
        'annotations: { nginx.ingress.kubernetes.io/rewrite-target: /$2 }',
      ),
    ],
  },
  {
    name: 'canary behind a Gateway',
    addon: 'gateway',
    urls: ['news.test/feed'],
    objects: [
      service('stable', 'port: 80, targetPort: 5678'),
      service('canary', 'port: 80'),
      workload('stable', echo(5678)),
      workload('canary', 'image: traefik/whoami:v1.11'),
      object(
        'Gateway',
        'edge',
        'spec: { gatewayClassName: kubarium, listeners: [{ name: web, protocol: HTTP, port: 80 }] }',
      ),
      object(
        'HTTPRoute',
        'news',
        'spec: { parentRefs: [{ name: edge, sectionName: web }], hostnames: [news.test], rules: [{ matches: [{ path: { type: PathPrefix, value: /feed } }], backendRefs: [{ name: stable, port: 80, weight: 3 }, { name: canary, port: 80, weight: 1 }] }] }',
      ),
    ],
  },
  {
    name: 'cache behind a policy',
    urls: ['vote/'],
    objects: [
      service('redis', 'port: 6379, protocol: TCP', 'selector: { app: poll, tier: cache }'),
      service('vote', 'port: 80, targetPort: 8080', 'selector: { app: poll, tier: web }'),
      workload('redis', "image: redis:7.4, args: [redis-server, --port, '6379']", {
        labels: 'app: poll, tier: cache',
      }),
      workload(
        'vote',
        "image: example/vote:2.1, ports: [{ containerPort: 8080 }], env: [{ name: REDIS_URL, value: 'redis://redis:6379' }]",
        { labels: 'app: poll, tier: web' },
      ),
      object(
        'NetworkPolicy',
        'cache',
        'spec: { podSelector: { matchLabels: { tier: cache } }, ingress: [{ from: [{ podSelector: { matchLabels: { tier: web } } }], ports: [{ port: 6379, protocol: TCP }] }] }',
      ),
    ],
  },
  {
    name: 'hardened server with a quota',
    urls: ['portal/'],
    objects: [
      object('ServiceAccount', 'portal', 'automountServiceAccountToken: false'),
      object('ResourceQuota', 'team', 'spec: { hard: { pods: 4 } }'),
      service('portal', 'port: 80, targetPort: 8080'),
      workload(
        'portal',
        `image: nginxinc/nginx-unprivileged:1.27, resources: { requests: { cpu: 500m }, limits: { memory: 64Mi } }, securityContext: { runAsNonRoot: true, runAsUser: 101, readOnlyRootFilesystem: true }, volumeMounts: [{ name: tmp, mountPath: /tmp }, { name: cache, mountPath: /var/cache/nginx }], ${probe('readiness', 'httpGet: { path: /, port: 8080 }')}`,
        {
          spec: 'replicas: 2',
          pod: 'serviceAccountName: portal, volumes: [{ name: tmp, emptyDir: {} }, { name: cache, emptyDir: {} }]',
        },
      ),
    ],
  },
  {
    name: 'generated page',
    urls: ['docs/'],
    objects: [
      service('docs', 'port: 80'),
      workload(
        'docs',
        'image: nginx:1.27, volumeMounts: [{ name: html, mountPath: /usr/share/nginx/html }]',
        {
          spec: 'replicas: 2',
          pod: "initContainers: [{ name: render, image: busybox:1.36, command: [sh, -c, 'echo ready > /work/index.html'], volumeMounts: [{ name: html, mountPath: /work }] }], volumes: [{ name: html, emptyDir: {} }], affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: docs } } }] } }",
        },
      ),
    ],
  },
  {
    name: 'agent with a sidecar',
    urls: ['agent:9100/'],
    objects: [
      configMap('relay', {
        'relay.conf': 'server { listen 9100; location / { proxy_pass http://127.0.0.1:7000; } }',
      }),
      service('agent', 'port: 9100'),
      workload(
        'agent',
        'image: nginx:1.27, ports: [{ containerPort: 9100, hostPort: 9100 }], volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d/default.conf, subPath: relay.conf }]',
        {
          kind: 'DaemonSet',
          spec: '',
          sidecar: `{ name: source, ${echo(7000)} }`,
          pod: 'nodeSelector: { kubernetes.io/os: linux }, volumes: [{ name: config, configMap: { name: relay } }]',
        },
      ),
    ],
  },
];
