import { expect } from 'vitest';
import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import { object, observed, real, service } from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import { CONTAINER, workload } from '../../../../tooling/testing/diagnosis/workloads.ts';

const calling = (value: string, shape: Shape = {}) =>
  workload({ ...shape, container: { env: [{ name: 'API', value }] } });
const withArguments = (address: string) => workload({ container: { args: ['curl', address] } });
const bySecret = (value: string) => [
  workload({ container: { envFrom: [{ secretRef: { name: 'settings' } }] } }),
  object('Secret', 'settings', { data: { API: btoa(value) } }),
];
const byFile = (text: string) => [
  workload({
    container: { volumeMounts: [{ name: 'settings', mountPath: '/etc/app' }] },
    spec: { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] },
  }),
  object('ConfigMap', 'settings', { data: { proxy: text } }),
];
const CALLER = calling('http://api');
const API = workload({ name: 'api' });
const FAILED = { breaks: ['calls Deployment/web'] };

const IN_SECRET = {
  object: 'Secret/settings',
  field: 'data.API',
  at: 'Deployment/web',
  identity: 'Secret/settings api',
  other: undefined,
};
const IN_FILE = {
  object: 'ConfigMap/settings',
  field: 'data.proxy',
  at: 'Deployment/web',
  identity: 'ConfigMap/settings api',
};
const ofHost = (host: string) => ({ other: host, identity: `Deployment/web ${host}` });
const annotated = workload({ annotations: { 'kubarium/stand-in': 'calls=api' } });
const IN_ANNOTATION = { field: 'spec.template.metadata.annotations.kubarium/stand-in' };
const DATABASE = [workload({ name: 'db' }), service('db', [{ port: 5432 }])];
const memberOf = (serviceName: string) => [
  calling('http://db-0.db'),
  workload({ kind: 'StatefulSet', name: 'db', patch: { spec: { serviceName } } }),
];
const subdomain = (name: string) => ({
  object: 'StatefulSet/db',
  field: 'spec.serviceName',
  at: 'Deployment/web',
  other: 'db-0.db',
  identity: 'StatefulSet/db',
  says: `API refers to db-0.db, but the serviceName of db is ${name}, and there is no such Service.`,
});
const LOOKED_UP = {
  ...FAILED,
  says: 'There is no Service api in default, but web tries to resolve that name.',
};

describeRule('name-not-resolved', {
  usual: {
    object: 'Deployment/web',
    field: `${CONTAINER}.env[0].value`,
    ...ofHost('api'),
    pods: 'web-0',
    breaks: [],
  },
  reports: {
    'a mistyped Service': [
      [CALLER, service('apis')],
      {
        says: 'API refers to api, but there is no such Service. Did you mean apis?',
        fix: 'Use apis: set "http://apis"',
      },
    ],
    'a mistyped Service that only the search path resolves': [
      [CALLER, service('apis'), observed('api', 'resolved')],
      {
        says: 'API refers to api, but there is no such Service. Did you mean apis?',
        fix: 'Use apis: set "http://apis"',
      },
    ],
    'a Service in another Namespace': [
      [CALLER, service('other/api')],
      {
        says: 'There is no Service api in default, but there is one in other.',
        fix: 'Use api.other: set "http://api.other"',
      },
    ],
    'a wrong Namespace in the host': [
      [calling('http://api.other'), service('api')],
      {
        ...ofHost('api.other'),
        says: 'There is no Service api in other, but there is one in default.',
        fix: 'Use api.default: set "http://api.default"',
      },
    ],
    'a workload without a Service': [
      [CALLER, API],
      {
        says: 'API refers to api, but api has no Service.',
        fix: 'Create the Service api: create',
        manifest: {
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'api', namespace: 'default' },
          spec: { selector: { app: 'api' }, ports: [{ port: 80, targetPort: 80 }] },
        },
      },
    ],
    localhost: [
      [calling('localhost:5432'), DATABASE],
      {
        ...ofHost('localhost'),
        says: 'API refers to localhost, which is the Pod itself. Did you mean db?',
        fix: 'Use db: set "db:5432"',
      },
    ],
    'a failed lookup without a candidate': [
      [CALLER, observed('api', 'resolved'), observed('api', 'unresolved')],
      LOOKED_UP,
    ],
    'a file by its name': [
      [byFile('proxy_pass http://api;'), API],
      {
        ...IN_FILE,
        says: 'proxy refers to api, but api has no Service.',
        fix: 'Create the Service api: create',
        manifest: expect.objectContaining({ kind: 'Service' }),
      },
    ],
    'a mistyped Service in a file': [
      [byFile('proxy_pass http://api;'), service('apis')],
      {
        ...IN_FILE,
        says: 'There is no Service api in default. Did you mean apis?',
        fix: 'Use apis and restart web: set "proxy_pass http://apis;", restart Deployment/web',
      },
    ],
    'a host in the annotation of a stand-in': [
      annotated,
      { ...IN_ANNOTATION, says: 'calls refers to api, but there is no such Service.' },
    ],
    'a Secret without its value or a fix': [
      [bySecret('http://api'), service('other/api')],
      {
        ...IN_SECRET,
        says: 'API refers to a host, but there is no such Service. There is one in other.',
      },
    ],
    'localhost in a Secret without saying so': [
      [bySecret('localhost:5432'), DATABASE],
      {
        ...IN_SECRET,
        identity: 'Secret/settings localhost',
        says: 'API refers to a host, but there is no such Service. Did you mean db?',
      },
    ],
    'the serviceName of a StatefulSet': [memberOf('members'), subdomain('members')],
    'an empty serviceName': [memberOf(''), subdomain('""')],
  },
  ignores: {
    'an existing Service': [CALLER, service('api')],
    'a host without a candidate or a lookup': CALLER,
    'the failed lookup of another host': [CALLER, observed('cache', 'unresolved')],
    'a lookup that a policy has dropped': [CALLER, observed('api', 'dns dropped')],
    'a name that DNS knows': [annotated, observed('api', 'resolved')],
    'a failed lookup of a value in a Secret': [
      bySecret('http://api'),
      observed('api', 'unresolved'),
    ],
    'a workload without Pods': [calling('http://api', { pods: [] }), service('apis')],
  },
});

const ON_8080 = service('api', [{ name: 'http', port: 8080, targetPort: 3000 }]);
const APPEND = 'append {"name":"port-81","port":81,"targetPort":3000}';
const TO_81 = calling('http://api:81');
const NO_PORT = workload({ container: { env: [{ name: 'API_HOST', value: 'api' }] } });

describeRule('service-port-missing', {
  usual: {
    object: 'Service/api',
    field: 'spec.ports',
    says: 'web calls api:81, but the Service exposes only 8080.',
    fix: `Add port 81: ${APPEND}`,
    other: 'Deployment/web',
    pods: 'web-0',
    identity: 'Service/api 81',
    breaks: [],
  },
  reports: {
    'a named port': [[TO_81, ON_8080, observed(82, 'refused')]],
    'a named port that was called': [
      [TO_81, ON_8080, observed(82, 'refused'), observed(81, 'refused')],
      FAILED,
    ],
    'a called port that is not named': [
      [NO_PORT, ON_8080, observed(8080, 'accepted'), observed(81, 'refused')],
      FAILED,
    ],
    'a port in arguments that was called': [
      [withArguments('http://api:81'), ON_8080, observed(81, 'refused')],
      FAILED,
    ],
    'a fix that names the first port': [
      [TO_81, service('api', [{ port: 8080, targetPort: 3000 }])],
      { fix: `Add port 81: set spec.ports[0].name "port-8080", ${APPEND}` },
    ],
    'no fix with two ports': [
      [TO_81, service('api', [{}, { port: 443 }])],
      { says: 'web calls api:81, but the Service exposes only 80, 443.', fix: undefined },
    ],
    'no fix for UDP': [
      [TO_81, service('api', [{ port: 8080, protocol: 'UDP' }])],
      { fix: undefined },
    ],
    'no fix without a selector': [
      [TO_81, service('api', [{ port: 8080 }], { selector: null }), observed(81, 'refused')],
      { ...FAILED, fix: undefined },
    ],
    'a Secret without its port or a fix': [
      [bySecret('http://api:81'), ON_8080],
      { says: 'web calls api on another port, but the Service exposes only 8080.', fix: undefined },
    ],
  },
  ignores: {
    'an offered port': [CALLER, service('api')],
    'a host without a port': [NO_PORT, ON_8080],
    'a headless Service': [TO_81, service('api', [{}], { clusterIP: 'None' })],
    'a port in arguments that was not called': [withArguments('http://api:81'), ON_8080],
    'calls beside a host in arguments without a port': [
      withArguments('api'),
      ON_8080,
      observed(81, 'refused'),
    ],
  },
});

const STOPPED = [service('api'), workload({ name: 'api', pods: [] })];

const clusterDns = (replicas: number) => [
  service('kube-system/kube-dns', [{ port: 53 }], { selector: { app: 'coredns' } }),
  workload({ name: 'kube-system/coredns', patch: { spec: { replicas } }, pods: [] }),
];

describeRule('service-no-endpoints', {
  usual: {
    object: 'Deployment/api',
    field: 'spec.replicas',
    says: 'web calls api, but the Deployment api has 0 replicas.',
    fix: 'Set replicas to 1: set 1',
    at: 'Service/api',
    other: 'Deployment/web',
    pods: 'web-0',
    breaks: [],
  },
  reports: {
    'a named Service': [[CALLER, STOPPED]],
    'a Service that was called': [[CALLER, STOPPED, observed(80, 'refused')], FAILED],
    'CoreDNS, which no workload names': [
      clusterDns(0),
      {
        object: 'Deployment/kube-system/coredns',
        says: 'Pods cannot resolve DNS names: the Deployment coredns has 0 replicas.',
        at: 'Service/kube-system/kube-dns',
        other: undefined,
        pods: undefined,
        breaks: undefined,
      },
    ],
  },
  ignores: {
    'CoreDNS before its Pods exist': clusterDns(2),
    'CoreDNS of a real cluster': [clusterDns(0), real()],
    'another Service without callers': STOPPED,
    'one replica': [CALLER, service('api'), API],
    'replicas in a second workload': [
      CALLER,
      STOPPED,
      workload({ name: 'canary', labels: { app: 'api' } }),
    ],
    'a Service without workloads': [CALLER, service('api')],
    'a caller that is being scaled down too': [
      calling('http://api', { patch: { spec: { replicas: 0 } } }),
      STOPPED,
    ],
    'a host in arguments': [withArguments('http://api'), STOPPED],
  },
});

const withVariable = (name: string, value: string) =>
  workload({ container: { env: [{ name, value }] } });
const podAddress = (where: string, advice = 'the name of a Service', address = ' 10.244.2.25') =>
  `${where} has the Pod address${address}, which changes when that Pod is replaced. Use ${advice} instead.`;

describeRule('pod-address', {
  usual: {
    object: 'Deployment/web',
    field: `${CONTAINER}.env[0].value`,
    tone: 'amber',
    breaks: [],
  },
  reports: {
    'the Service of the server that the variable names': [
      [
        withVariable('MYSQL_HOST', '10.244.2.25'),
        workload({ name: 'db' }),
        service('db', [{ port: 3306 }]),
      ],
      { says: podAddress('MYSQL_HOST', 'the Service db'), fix: 'Use db: set "db"' },
    ],
    'the Service with the port of a URL': [
      [calling('postgres://me@10.244.2.25/shop'), DATABASE],
      { says: podAddress('API', 'the Service db'), fix: 'Use db: set "postgres://me@db/shop"' },
    ],
    'an address in a file, without a fitting Service': [
      [byFile('proxy_pass http://10.244.2.25:8080;'), DATABASE],
      { ...IN_FILE, identity: undefined, says: podAddress('proxy') },
    ],
    'no value of a Secret': [
      bySecret('http://10.244.2.25'),
      { ...IN_SECRET, identity: undefined, says: podAddress('API', undefined, '') },
    ],
  },
  ignores: {
    'a range': withVariable('DB_HOST', '10.244.2.8/29'),
    "a node's bridge": calling('http://10.244.2.1:80'),
    'an address outside of the Pod range': calling('http://110.244.2.25'),
    'the addresses of clients': withVariable('ALLOWED_HOSTS', '10.244.2.25'),
    'a text that is no host': withVariable('NOTE', 'seen from 10.244.2.25 yesterday'),
    'a real cluster, whose range is unknown': [real(), calling('http://10.244.2.25')],
  },
});
