import type { BrokenApp } from './BrokenApp.ts';
import { ownApp } from './ownApp.ts';
import { CALL_API, edited, inWebPod, ONLY_BACKEND, plus, withPolicy } from './smallApp.ts';

const POSTGRES = { image: 'postgres:16', port: 5432, env: { POSTGRES_PASSWORD: 'a' } };
const OWN_SETTINGS = { more: { envFrom: [{ configMapRef: { name: 'settings' } }] } };

const WEB = 'Deployment/default/web';
const API = 'Deployment/default/api';
const POLICY = 'NetworkPolicy/default/fence';

/** Returns a Deployment that lists Services as `lister`, and that permission for an account. */
const listing = (account: string): string =>
  plus(
    {
      'v1 ServiceAccount lister': '',
      'rbac.authorization.k8s.io/v1 RoleBinding read': `roleRef: { kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: ${account} }]`,
      'apps/v1 Deployment lister': `spec:
  selector: { matchLabels: { app: lister } }
  template:
    metadata: { labels: { app: lister } }
    spec:
      serviceAccountName: lister
      containers:
        - name: main
          image: bitnami/kubectl
          command: [sh, -c, 'while true; do kubectl get services; sleep 5; done']`,
    },
    '',
  );

/** The cases of the problems about calls. */
export const CALLING_APPS: readonly BrokenApp[] = [
  {
    id: 'policy-drops-dns',
    object: POLICY,
    sentence: 'web cannot resolve DNS names: the NetworkPolicy fence blocks port 53.',
    does: 'edit',
    manifest: withPolicy(
      '{ podSelector: { matchLabels: { app: web } }, egress: [{ to: [{ podSelector: {} }] }] }',
    ),
    seconds: 25,
  },
  {
    id: 'name-not-resolved',
    object: API,
    sentence: 'There is no Service db in default, but there is one in data.',
    does: 'edit',
    manifest: plus(
      { 'v1 Namespace data': '', 'v1 Service db data': 'spec: { ports: [{ port: 5432 }] }' },
      edited('env:\n', 'env:\n            - { name: DB_HOST, value: db }\n'),
    ),
    seconds: 5,
  },
  {
    id: 'name-not-resolved',
    variant: 'nginx exits',
    object: 'ConfigMap/default/settings',
    sentence: 'There is no Service apis in default. Did you mean api?',
    does: 'edit',
    manifest: edited('//api:', '//apis:'),
    seconds: 15,
  },
  {
    id: 'name-not-resolved',
    variant: 'an init container waits',
    object: WEB,
    sentence: 'There is no Service queue in default, but web tries to resolve that name.',
    does: 'line',
    manifest: inWebPod(
      "initContainers: [{ name: wait, image: busybox:1.28, command: [sh, -c, 'until nslookup queue; do sleep 2; done'] }]",
    ),
    seconds: 12,
  },
  {
    id: 'name-not-resolved',
    variant: 'the image of a Service',
    object: 'ConfigMap/default/settings',
    sentence: 'DB_HOST refers to postgres, but there is no such Service. Did you mean db?',
    does: 'edit',
    manifest: plus(
      { 'v1 ConfigMap settings': 'data: { DB_HOST: postgres }' },
      ownApp({ api: OWN_SETTINGS, db: POSTGRES }),
    ),
    seconds: 8,
  },
  {
    id: 'listens-on-loopback',
    variant: 'own code',
    object: API,
    sentence: 'api listens on 127.0.0.1, so it is reachable only from its own Pod.',
    does: 'line',
    manifest: ownApp({ api: { more: { command: ['uvicorn', 'app:app', '--port', '8080'] } } }),
    seconds: 12,
  },
  {
    id: 'target-port-closed',
    variant: 'own code',
    object: 'Service/default/api',
    sentence: 'The Service targets port 8080, but api listens on 3000.',
    does: 'edit',
    manifest: ownApp({
      api: { image: 'node:22', more: { command: ['node', '-e', 'app.listen(3000)'] } },
    }),
    seconds: 30,
  },
  {
    id: 'name-not-resolved',
    variant: 'localhost in an argument',
    object: API,
    sentence: 'args refers to localhost, which is the Pod itself. Did you mean db?',
    does: 'edit',
    manifest: ownApp({
      api: { more: { args: ['--db', 'postgres://localhost/shop'] } },
      db: POSTGRES,
    }),
    seconds: 8,
  },
  {
    id: 'name-not-resolved',
    variant: 'a variable that is defined later',
    object: API,
    sentence:
      'DB_URL keeps $(DB_HOST) as text: DB_HOST is defined later, and a value can use only the variables above it.',
    does: 'edit',
    manifest: ownApp({
      api: { env: { DB_URL: 'jdbc:postgresql://$(DB_HOST):5432/postgres', DB_HOST: 'db' } },
      db: POSTGRES,
    }),
    seconds: 8,
  },
  {
    id: 'name-not-resolved',
    variant: 'a workload without a Service',
    object: API,
    sentence: 'DB_URL refers to db, but db has no Service.',
    does: 'create',
    manifest: ownApp({
      api: { env: { DB_URL: 'postgres://db/shop' } },
      db: { ...POSTGRES, service: null },
    }),
    seconds: 8,
  },
  {
    id: 'name-not-resolved',
    variant: 'a Pod of a StatefulSet',
    object: 'StatefulSet/default/db',
    sentence:
      'REDIS_HOST refers to db-0.db, but the serviceName of db is dbb, and there is no such Service.',
    does: 'line',
    manifest: plus(
      {
        'v1 Service db':
          'spec: { clusterIP: None, selector: { app: db }, ports: [{ port: 6379 }] }',
        'apps/v1 StatefulSet db':
          'spec: { serviceName: dbb, selector: { matchLabels: { app: db } }, template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: db, image: redis }] } } }',
      },
      ownApp({ api: { env: { REDIS_HOST: 'db-0.db' } } }),
    ),
    seconds: 8,
  },
  {
    id: 'pod-address',
    object: API,
    sentence:
      'POSTGRES_HOST has the Pod address 10.244.2.25, which changes when that Pod is replaced. Use the Service db instead.',
    does: 'edit',
    manifest: ownApp({ api: { env: { POSTGRES_HOST: '10.244.2.25' } }, db: POSTGRES }),
    seconds: 8,
  },
  {
    id: 'service-port-missing',
    kubectl: CALL_API,
    object: 'Service/default/api',
    sentence: 'web calls api:80, but the Service exposes only 5678.',
    does: 'edit',
    manifest: edited('api:5678', 'api'),
    seconds: 5,
  },
  {
    id: 'service-no-endpoints',
    object: 'Deployment/default/db',
    sentence: 'api calls db, but the Deployment db has 0 replicas.',
    does: 'edit',
    manifest: ownApp({ api: { env: { DB_HOST: 'db' } }, db: { ...POSTGRES, replicas: 0 } }),
    seconds: 8,
  },
  {
    id: 'policy-drops-call',
    variant: 'the port of the Service',
    object: POLICY,
    sentence: 'api’s calls to web:8080 are dropped: the policy fence does not allow port 80.',
    does: 'edit',
    manifest: withPolicy(
      '{ podSelector: { matchLabels: { app: web } }, ingress: [{ ports: [{ port: 8080 }] }] }',
      ownApp({
        api: { env: { API_URL: 'http://web:8080' } },
        web: {
          image: 'nginx:1.27',
          port: 80,
          service: { ports: [{ port: 8080, targetPort: 80 }] },
        },
      }),
    ),
    seconds: 12,
  },
  {
    id: 'policy-drops-call',
    object: POLICY,
    sentence:
      'web’s calls to api:5678 are dropped: the policy allows ingress only from app=backend, but web has app=web.',
    does: 'edit',
    manifest: withPolicy(ONLY_BACKEND),
    seconds: 12,
  },
  {
    id: 'policy-drops-call',
    variant: 'the API server',
    object: POLICY,
    sentence:
      'lister cannot reach the API server: the NetworkPolicy fence blocks port 6443 of the control plane.',
    does: 'edit',
    manifest: withPolicy('{ podSelector: {}, policyTypes: [Egress] }', listing('lister')),
    seconds: 22,
  },
  {
    id: 'access-denied',
    object: 'RoleBinding/default/read',
    sentence:
      'The ServiceAccount lister cannot list services in default. The RoleBinding read names the ServiceAccount default instead.',
    does: 'line',
    manifest: listing('default'),
    seconds: 22,
  },
];
