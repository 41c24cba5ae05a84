import { expect, it } from 'vitest';
import { openCluster } from '../../library/openCluster.ts';
import { checkManifests } from './checkManifests.ts';
import { reportText } from './reportText.ts';

function object(type: string, name: string, spec: object = {}, annotations: object = {}) {
  const [apiVersion = '', kind = ''] = type.split(' ');
  return { apiVersion, kind, metadata: { name, annotations }, spec };
}

function user(name: string, container: object, more: object = {}) {
  const labels = { app: name };
  const containers = [{ name: 'app', image: 'example/app:1', ...container }];
  return object('apps/v1 Deployment', name, {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers, ...more } },
  });
}

const loading = (name: string, kind = 'secretRef') =>
  user(name.split('.')[0]!, { envFrom: [{ [kind]: { name } }] });
const calling = (name: string, host: string) =>
  user(name, {
    image: 'busybox:1.37',
    command: ['sh', '-c', `until wget -q -O- http://${host}:80; do sleep 2; done`],
  });
const selecting = (name: string, selector: object) =>
  object('v1 Service', name, { selector, ports: [{ port: 80 }] });
const ingress = (name: string, service: string, annotations: object = {}) =>
  object(
    'networking.k8s.io/v1 Ingress',
    name,
    {
      tls: [{ hosts: [`${name}.example`], secretName: `${name}-tls` }],
      rules: [
        {
          host: `${name}.example`,
          http: {
            paths: [
              {
                path: '/',
                pathType: 'Prefix',
                backend: { service: { name: service, port: { number: 80 } } },
              },
            ],
          },
        },
      ],
    },
    annotations,
  );

const OF_OPERATORS = [
  object('postgresql.cnpg.io/v1 Cluster', 'db', { instances: 1 }),
  object('monitoring.coreos.com/v1 Prometheus', 'main'),
  object('monitoring.coreos.com/v1 ServiceMonitor', 'watched'),
  object('networking.istio.io/v1 VirtualService', 'meshed'),
  object('cert-manager.io/v1 Certificate', 'site', { secretName: 'shop-tls' }),
  object('external-secrets.io/v1 ExternalSecret', 'vault', { target: { name: 'token' } }),
  object('bitnami.com/v1alpha1 SealedSecret', 'registry'),
  object('kafka.strimzi.io/v1beta2 Kafka', 'events'),
  object('elasticsearch.k8s.elastic.co/v1 Elasticsearch', 'logs'),
  object('kibana.k8s.elastic.co/v1 Kibana', 'logs'),
  object('rabbitmq.com/v1beta1 RabbitmqCluster', 'queue'),
  object('acid.zalan.do/v1 postgresql', 'acid', { users: { shop_owner: [] } }),
  object('cache.example.com/v1 Memcached', 'cache'),
];

const NEAR_DB = {
  topologyKey: 'kubernetes.io/hostname',
  labelSelector: { matchLabels: { 'cnpg.io/cluster': 'db' } },
};

const USERS = [
  loading('db-app'),
  loading('token'),
  loading('logs-es-elastic-user'),
  loading('queue-server-conf', 'configMapRef'),
  loading('shop-owner.acid.credentials.postgresql.acid.zalan.do'),
  loading('cache-auth'),
  user('backup', {}, { serviceAccountName: 'db' }),
  user(
    'private',
    { image: '123456789012.dkr.ecr.us-east-1.amazonaws.com/app:1' },
    { imagePullSecrets: [{ name: 'registry' }] },
  ),
  user(
    'beside',
    {},
    { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [NEAR_DB] } } },
  ),
  calling('producer', 'events-kafka-bootstrap.default.svc'),
  selecting('metrics', { prometheus: 'main' }),
  selecting('cached', { app: 'memcached', memcached_cr: 'cache' }),
  ingress('shop', 'logs-kb-http'),
  ingress('blog', 'queue', { 'cert-manager.io/cluster-issuer': 'acme' }),
];

/** Each is close to something that an operator creates. */
const MISTAKES = [
  loading('db-ap'),
  loading('db-superuser'),
  loading('vault'),
  loading('watched-config', 'configMapRef'),
  calling('consumer', 'events-bootstrap'),
  selecting('graphs', { prometheus: 'mian' }),
  ingress('news', 'meshed'),
];

const BLAMED = [
  'certificate-missing Ingress/default/news',
  'config-missing Deployment/default/db-ap',
  'config-missing Deployment/default/db-superuser',
  'config-missing Deployment/default/vault',
  'config-missing Deployment/default/watched-config',
  'ingress-service-missing Ingress/default/news',
  'name-not-resolved Deployment/default/consumer',
  'selector-matches-nothing Service/default/graphs',
];

const EXPLAINED = [
  'certificate-missing Certificate/default/site',
  'config-missing Cluster/default/db',
  'config-missing Elasticsearch/default/logs',
  'config-missing ExternalSecret/default/vault',
  'config-missing Memcached/default/cache',
  'config-missing RabbitmqCluster/default/queue',
  'config-missing postgresql/default/acid',
  'image-not-found SealedSecret/default/registry',
  'ingress-service-missing Kibana/default/logs',
  'ingress-service-missing RabbitmqCluster/default/queue',
  'name-not-resolved Kafka/default/events',
  'no-node-fits Cluster/default/db',
  'selector-matches-nothing Memcached/default/cache',
  'selector-matches-nothing Prometheus/default/main',
  'service-account-missing Cluster/default/db',
];

function definitionOf({ apiVersion, kind }: (typeof OF_OPERATORS)[number]) {
  const [group, name] = apiVersion.split('/');
  const plural = `${kind.toLowerCase()}s`;
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  return object('apiextensions.k8s.io/v1 CustomResourceDefinition', `${plural}.${group}`, {
    group,
    scope: 'Namespaced',
    names: { kind, plural },
    versions: [{ name, served: true, storage: true, schema: { openAPIV3Schema } }],
  });
}

const listed = (problems: readonly { id: string; object: string }[]) =>
  problems.map(({ id, object: key }) => `${id} ${key}`).sort();

it('blames what an operator would create on its object, skipped or stored, and still finds mistakes', async () => {
  const opened = openCluster({ controlPlanes: 1, nodes: 1 });
  const { cluster } = opened;
  await cluster.kubectl('minikube addons enable ingress');
  const files = [OF_OPERATORS, [...USERS, ...MISTAKES]].map((all, i) => ({
    name: `${i}.yaml`,
    text: all.map((one) => JSON.stringify(one)).join('\n---\n'),
  }));
  const report = await checkManifests(opened, files, { ms: 40_000, namespace: 'default' });
  expect(listed(report.problems)).toEqual(BLAMED);
  const text = reportText(report);
  expect(text).toContain(
    'it needs the Secret db-app, which an operator would create for the Cluster at 0.yaml:1',
  );
  expect(text).toContain('not modelled: cert-manager; no certificate is issued for this Ingress');

  const skipped = await cluster.problems();
  expect(listed(skipped)).toEqual([...BLAMED, ...EXPLAINED].sort());
  expect(skipped.map(({ sentence }) => sentence.split('. ')[0])).toEqual(
    expect.arrayContaining([
      'An operator would create the Secret db-app for the Cluster db',
      'An operator would create the Pods with prometheus=main for the Prometheus main',
      'An operator would probably create the Secret cache-auth for the Memcached cache',
    ]),
  );

  await cluster.restore(await cluster.snapshot());
  expect(listed(await cluster.problems())).toContain('config-missing Deployment/default/db-app');
  await cluster.kubectl(`kubectl apply -f - <<'EOF'\n${files[0]!.text}\nEOF`);
  await cluster.advance('10s');
  expect(await cluster.problems()).toEqual(skipped);

  await cluster.restore(await cluster.snapshot());
  await cluster.apply(OF_OPERATORS.map(definitionOf));
  await cluster.advance('10s');
  const { results } = await cluster.apply(OF_OPERATORS);
  expect(results.filter(({ verb }) => verb !== 'created')).toEqual([]);
  await cluster.advance('10s');
  expect(await cluster.problems()).toEqual(skipped);
}, 120_000);
