import { isMap } from '../../go/json/jsonValue.ts';
import { valueAt } from '../apiextensions/valueAt.ts';
import type { Labels } from '../helpers/Requirement.ts';

/** What an operator creates for one object: names by kind, in which `*` stands for any text, and the labels of its Pods. */
export interface Created extends Partial<
  Record<'Secret' | 'ConfigMap' | 'Service' | 'ServiceAccount' | 'StatefulSet', readonly string[]>
> {
  readonly labels?: Labels;
  /** They are created in other Namespaces too. */
  readonly isAnywhere?: true;
}

/** Returns the texts at a path in a spec of any shape. `[]` follows each item of a list. */
export function textsAt(spec: unknown, path: string): readonly string[] {
  const [first = '', ...rest] = path.split('[]');
  const value = valueAt(spec, first);
  if (rest.length === 0) return typeof value === 'string' && value !== '' ? [value] : [];
  return Array.isArray(value) ? value.flatMap((item) => textsAt(item, rest.join('[]'))) : [];
}

/** Returns the labels at a path in a spec of any shape. */
export function labelsAt(spec: unknown, path: string): Labels {
  const value = valueAt(spec, path);
  return Object.fromEntries(
    Object.entries(isMap(value) ? value : {}).filter((pair) => typeof pair[1] === 'string'),
  ) as Labels;
}

function keysAt(spec: unknown, path: string): readonly string[] {
  const value = valueAt(spec, path);
  return isMap(value) ? Object.keys(value) : [];
}

const named = (name: string, suffixes: string): readonly string[] =>
  suffixes.split(' ').map((suffix) => `${name}-${suffix}`);

/** Returns the first of some fields that is set, or else the object's name. */
const firstOf = (name: string, spec: unknown, ...paths: readonly string[]): readonly string[] => [
  paths.flatMap((path) => textsAt(spec, path))[0] ?? name,
];

function cloudNativePg(name: string, spec: unknown): Created {
  const hasOwnLogin = ['initdb', 'recovery', 'pg_basebackup'].some(
    (way) => textsAt(spec, `bootstrap.${way}.secret.name`).length > 0,
  );
  const hasSuperuser =
    valueAt(spec, 'enableSuperuserAccess') === true && !valueAt(spec, 'superuserSecret');
  return {
    Secret: [
      ...named(name, 'ca server replication'),
      ...(hasOwnLogin ? [] : named(name, 'app')),
      ...(hasSuperuser ? named(name, 'superuser') : []),
    ],
    Service: [
      ...named(name, 'rw ro r'),
      ...textsAt(spec, 'managed.services.additional[].serviceTemplate.metadata.name'),
    ],
    ServiceAccount: [name],
    labels: { ...labelsAt(spec, 'inheritedMetadata.labels'), 'cnpg.io/cluster': name },
  };
}

function zalando(name: string, spec: unknown): Created {
  const users = ['postgres', 'standby', 'pooler', ...keysAt(spec, 'users')];
  const prepared = keysAt(spec, 'preparedDatabases').map((database) => `${database}-*-user`);
  return {
    Secret: [...users, ...prepared].map(
      (user) => `${user.replaceAll('_', '-')}.${name}.credentials*`,
    ),
    Service: [name, ...named(name, 'repl config pooler pooler-repl')],
    ServiceAccount: ['postgres-pod'],
    labels: { application: 'spilo', 'cluster-name': name },
  };
}

const monitoring =
  (program: string) =>
  (name: string, spec: unknown): Created => ({
    Service: [`${program}-operated`],
    StatefulSet: [`${program}-${name}`],
    labels: {
      ...labelsAt(spec, 'podMetadata.labels'),
      [program]: name,
      'operator.prometheus.io/name': name,
      'app.kubernetes.io/name': program,
      'app.kubernetes.io/instance': name,
    },
  });

const elastic =
  (short: string, label: string, secrets: string, services = 'http') =>
  (name: string, spec: unknown): Created => ({
    Secret: named(`${name}-${short}`, `http-certs-public http-certs-internal ${secrets}`),
    Service: named(`${name}-${short}`, [services, ...textsAt(spec, 'nodeSets[].name')].join(' ')),
    labels: { [label]: name },
  });

const strimzi =
  (services: string) =>
  (name: string): Created => ({
    Service: named(name, services),
    labels: { 'strimzi.io/cluster': name, 'app.kubernetes.io/instance': name },
  });

/** By API group and kind, with the default settings of each operator. The other kinds of these groups create nothing that is used. */
export const KNOWN_OPERATORS: Readonly<
  Record<string, Readonly<Record<string, (name: string, spec: unknown) => Created>>>
> = {
  'cert-manager.io': { Certificate: (_, spec) => ({ Secret: textsAt(spec, 'secretName') }) },
  'trust.cert-manager.io': {
    Bundle: (name) => ({ ConfigMap: [name], Secret: [name], isAnywhere: true }),
  },
  'external-secrets.io': {
    ExternalSecret: (name, spec) => ({ Secret: firstOf(name, spec, 'target.name') }),
    ClusterExternalSecret: (name, spec) => ({
      Secret: firstOf(name, spec, 'externalSecretSpec.target.name', 'externalSecretName'),
      isAnywhere: true,
    }),
  },
  'bitnami.com': { SealedSecret: (name) => ({ Secret: [name] }) },
  'secrets-store.csi.x-k8s.io': {
    SecretProviderClass: (_, spec) => ({ Secret: textsAt(spec, 'secretObjects[].secretName') }),
  },
  'postgresql.cnpg.io': {
    Cluster: cloudNativePg,
    Pooler: (name) => ({ Service: [name], labels: { 'cnpg.io/poolerName': name } }),
  },
  'acid.zalan.do': { postgresql: zalando },
  'monitoring.coreos.com': {
    Prometheus: monitoring('prometheus'),
    Alertmanager: monitoring('alertmanager'),
    ThanosRuler: monitoring('thanos-ruler'),
  },
  'kafka.strimzi.io': {
    Kafka: (name) => ({
      ...strimzi('kafka-bootstrap kafka-brokers kafka-*-bootstrap zookeeper-client')(name),
      Secret: named(name, 'cluster-ca cluster-ca-cert clients-ca clients-ca-cert'),
    }),
    KafkaConnect: strimzi('connect connect-api'),
    KafkaBridge: strimzi('bridge-service'),
    KafkaUser: (name) => ({ Secret: [name] }),
  },
  'elasticsearch.k8s.elastic.co': {
    Elasticsearch: elastic(
      'es',
      'elasticsearch.k8s.elastic.co/cluster-name',
      'elastic-user http-ca-internal transport-certs-public',
      'http internal-http transport',
    ),
  },
  'kibana.k8s.elastic.co': {
    Kibana: elastic('kb', 'kibana.k8s.elastic.co/name', 'http-ca-internal'),
  },
  'apm.k8s.elastic.co': { ApmServer: elastic('apm', 'apm.k8s.elastic.co/name', 'token') },
  'rabbitmq.com': {
    RabbitmqCluster: (name) => ({
      Secret: named(name, 'default-user erlang-cookie'),
      ConfigMap: named(name, 'server-conf plugins-conf'),
      Service: [name, `${name}-nodes`],
      ServiceAccount: named(name, 'server'),
      labels: { 'app.kubernetes.io/name': name },
    }),
    User: (name) => ({ Secret: named(name, 'user-credentials') }),
  },
};
