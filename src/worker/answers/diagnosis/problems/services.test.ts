import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import {
  aged,
  ago,
  event,
  listens,
  object,
  real,
  service,
} from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import {
  CONTAINER,
  notModelled,
  SPEC,
  unready,
  workload,
} from '../../../../tooling/testing/diagnosis/workloads.ts';

const balancer = (spec: object = {}, patch: object = aged(0)) =>
  object('Service', 'web', { spec: { type: 'LoadBalancer', ...spec } }, patch);
const SYNC_FAILED = event(
  'Service/web',
  'SyncLoadBalancerFailed',
  'Error syncing load balancer: no quota',
);
const METAL = { loadBalancerClass: 'metal' };
const UNSERVED = {
  field: 'spec.loadBalancerClass',
  says: 'No load balancer assigns addresses for the class metal.',
  fix: 'Use the default: remove, recreate',
};

describeRule('load-balancer-no-address', {
  usual: { object: 'Service/web', field: 'spec.type', tone: 'amber', breaks: [] },
  reports: {
    'an exhausted pool': [
      [balancer(), SYNC_FAILED],
      { says: 'The load balancer has no free address.', korean: '주소를 할당' },
    ],
    'a requested address': [
      [balancer({ loadBalancerIP: '192.0.2.1' }), SYNC_FAILED],
      {
        field: 'spec.loadBalancerIP',
        says: 'The load balancer cannot assign the address 192.0.2.1.',
      },
    ],
    'a simulated class at once': [balancer(METAL), UNSERVED],
    'a real class after 300 s': [[real(), balancer(METAL, aged(300))], UNSERVED],
    'a real failure at once': [
      [real(), balancer(), SYNC_FAILED],
      { says: 'The load balancer cannot assign an address: no quota' },
    ],
    'a real Service after 300 s': [
      [real(), balancer({}, aged(300))],
      {
        says: 'No load balancer has assigned an address after 5 minutes. Local clusters have no load balancer by default.',
      },
    ],
  },
  ignores: {
    'another type': [service('web'), SYNC_FAILED],
    'a Service with an address': [
      balancer(METAL, { status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } } }),
      SYNC_FAILED,
    ],
    'a simulated Service without a failure': balancer({}, aged(300)),
    'a real Service for 299 s': [real(), balancer({}, aged(299))],
    'a real class for 299 s': [real(), balancer(METAL, aged(299))],
  },
});

const selecting = (selector: object) =>
  service('web', [{}], { selector: { app: null, ...selector } });
const MISTYPED = selecting({ app: 'wbe' });
const FRONT = { app: 'web', tier: 'front' };

describeRule('selector-matches-nothing', {
  usual: {
    object: 'Service/web',
    field: 'spec.selector',
    says: '0 Pods match app=wbe; 1 has app=web.',
    fix: 'Select app=web: set {"app":"web"}',
    other: 'Deployment/web',
    pods: 'web-0',
  },
  reports: {
    'a wrong value, and keeps the keys': [[MISTYPED, workload({ labels: FRONT })]],
    'only the label that differs': [
      [selecting({ ...FRONT, app: 'wbe' }), workload({ labels: FRONT })],
      {
        says: 'No Pod matches, because of app=wbe; web has app=web.',
        korean: 'app=wbe 때문에',
        fix: 'Select app=web: set {"app":"web","tier":"front"}',
      },
    ],
    'the Pods of all revisions with those labels': [
      [MISTYPED, workload({ oldPods: [{}, { metadata: { labels: { app: 'old' } } }] })],
      { says: '0 Pods match app=wbe; 2 have app=web.', pods: 'web-0 web-old-0' },
    ],
    'a workload without Pods': [
      [MISTYPED, workload({ pods: [] })],
      { says: '0 Pods match app=wbe; web has app=web.', korean: 'web의 레이블은', pods: undefined },
    ],
    'a wrong key, and takes the selector of the workload': [
      [
        selecting({ app: 'web', role: 'front' }),
        workload({ labels: FRONT, patch: { spec: { selector: { matchLabels: { tier: null } } } } }),
      ],
      {
        says: 'No Pod matches, because of role=front; web lacks that label.',
        fix: 'Remove role=front: set {"app":"web"}',
      },
    ],
    'a surplus label, and keeps the others': [
      [
        selecting({ ...FRONT, role: 'front' }),
        workload({ labels: FRONT, patch: { spec: { selector: { matchLabels: { tier: null } } } } }),
      ],
      {
        says: 'No Pod matches, because of role=front; web lacks that label.',
        fix: 'Remove role=front: set {"app":"web","tier":"front"}',
      },
    ],
    'all labels of a bare Pod': [
      [selecting({ run: 'web' }), workload({ kind: 'Pod', labels: FRONT })],
      {
        says: '0 Pods match run=web; 1 has app=web,tier=front.',
        fix: 'Select app=web,tier=front: set {"app":"web","tier":"front"}',
        other: 'Pod/web',
        pods: 'web',
      },
    ],
    'the labels of workloads that have no Service': [
      [MISTYPED, ...['cart', 'shop'].map((name) => workload({ name, labels: { app: name } }))],
      {
        says: '0 Pods match app=wbe. cart is labeled app=cart. shop is labeled app=shop.',
        fix: undefined,
        other: undefined,
        pods: undefined,
      },
    ],
    'a selector without a candidate': [
      MISTYPED,
      { says: '0 Pods match app=wbe.', fix: undefined, other: undefined, pods: undefined },
    ],
  },
  ignores: {
    'a matching template without Pods': [service('web'), workload({ pods: [] })],
    'a Service without a selector': selecting({}),
    'a match in another Namespace': [service('web'), workload({ name: 'other/web' })],
  },
});

describeRule('selector-other-namespace', {
  usual: {
    object: 'Service/web',
    field: 'metadata.namespace',
    says: 'The Pods with app=web,tier=front are in the other Namespace, but this Service is in default.',
    other: 'Deployment/other/web',
  },
  reports: {
    'a match in another Namespace': [
      [selecting(FRONT), workload({ name: 'other/web', labels: FRONT })],
    ],
  },
  ignores: {
    'a match in its own Namespace': [
      service('web'),
      workload({ name: 'shop', labels: FRONT }),
      workload({ name: 'other/web' }),
    ],
    'a likely workload in its own Namespace': [
      service('web'),
      workload({ labels: { app: 'wbe' } }),
      workload({ name: 'other/web' }),
    ],
    'no match anywhere': service('web'),
  },
});

const sendingTo = (...targets: (number | string)[]) =>
  service(
    'web',
    targets.map((targetPort, i) => ({ port: 80 + i, targetPort })),
  );
const declaring = (ports: object[], shape: Shape = {}) =>
  workload({ ...shape, container: { ports, ...shape.container } });
const HTTP = { name: 'http', containerPort: 80 };
const METRICS = { name: 'metrics', containerPort: 9090 };
const LOOPBACK = { loopback: true };
const TARGET = {
  object: 'Service/web',
  field: 'spec.ports[0].targetPort',
  other: 'Deployment/web',
  pods: 'web-0',
};

describeRule('target-port-name-missing', {
  usual: {
    ...TARGET,
    says: 'No container has a port named htp. Did you mean http?',
    fix: 'Set targetPort to http: set "http"',
  },
  reports: {
    'a mistyped name': [[sendingTo('htp'), declaring([METRICS, HTTP]), listens(80)]],
    'the only name': [
      [sendingTo('www'), declaring([HTTP, { containerPort: 81 }])],
      { says: 'No container has a port named www. Did you mean http?' },
    ],
    'the only reachable port without a name': [
      [sendingTo('www'), workload(), listens(80), listens(81, LOOPBACK)],
      { says: 'No container has a port named www.', fix: 'Set targetPort to 80: set 80' },
    ],
    'two ports without choosing': [
      [sendingTo('www'), declaring([METRICS, HTTP]), listens(80), listens(9090)],
      { says: 'No container has a port named www.', fix: undefined },
    ],
  },
  ignores: {
    'a number': [sendingTo(81), declaring([HTTP])],
    'a declared name': [sendingTo('http'), declaring([HTTP])],
    'a workload without Pods': [sendingTo('www'), workload({ pods: [] })],
  },
});

const closed = (port: number | string, instead: string) => ({
  says: `The Service targets port ${port}, but ${instead}.`,
});
const startedAgo = (seconds: number) => ({
  status: {
    containerStatuses: [
      { name: 'app', ready: true, state: { running: { startedAt: ago(seconds) } } },
    ],
  },
});
const SILENT = { ...closed(8080, 'web is not listening on any port'), fix: undefined };
const GUESSED = listens(80, { program: 'stand-in' });
const withPort = (value: string) => ({ env: [{ name: 'LISTEN', value }] });
const GUNICORN = {
  command: ['gunicorn', '--bind', '0.0.0.0:80'],
  ports: [{ containerPort: 8080 }],
};
const HELPER = { name: 'helper', image: 'nginx' };
const NAMED = { name: 'http', containerPort: 8080 };
const withSidecar = (containerPort: number, more: object = {}) =>
  declaring([{ containerPort }], { others: [{ name: 'agent', image: 'acme/agent', ...more }] });
const BY_NAME = closed('8080 (http)', 'app listens on 80');
const IN_CONTAINER = {
  ...BY_NAME,
  object: 'Deployment/web',
  at: 'Service/web',
  field: `${CONTAINER}.ports[0].containerPort`,
  fix: 'Set containerPort to 80: set 80',
};
const CANARY = workload({ name: 'canary', labels: { app: 'web' } });

describeRule('target-port-closed', {
  usual: { ...TARGET, ...closed(8080, 'app listens on 80'), fix: 'Set targetPort to 80: set 80' },
  reports: {
    'a new container with another port': [
      [sendingTo(8080), workload({ pods: [startedAgo(0)] }), listens(80)],
    ],
    'a container without a port after 30 s': [
      [sendingTo(8080), workload({ pods: [startedAgo(30)] })],
      SILENT,
    ],
    'two open ports without choosing': [
      [sendingTo(8080), workload(), listens(80), listens(81)],
      { ...closed(8080, 'app listens on 80, 81'), fix: undefined },
    ],
    'the container with the reachable port': [
      [
        sendingTo(8080),
        workload({ others: [HELPER] }),
        listens(79, { ...LOOPBACK, container: 'helper' }),
        listens(80),
      ],
    ],
    'a web server that no Service reaches, beside a sidecar with unknown ports': [
      [sendingTo(8080), withSidecar(80), listens(80)],
      {
        ...closed(8080, 'app listens on 80. If agent listens on 8080, declare that port'),
        breaks: [],
      },
    ],
    'the usual port of MySQL': [
      [
        sendingTo(8080),
        workload(),
        listens(3306, { program: 'mysqld' }),
        listens(33060, { program: 'mysqld' }),
      ],
      { ...closed(8080, 'app listens on 3306, 33060'), fix: 'Set targetPort to 3306: set 3306' },
    ],
    'that second port in another program': [
      [sendingTo(8080), workload(), listens(33060)],
      { ...closed(8080, 'app listens on 33060'), fix: 'Set targetPort to 33060: set 33060' },
    ],
    'one of two ports, which does not break the Service': [
      [sendingTo(81, 8080), workload(), listens(80), listens(81)],
      { ...closed(8080, 'app listens on 80, 81'), field: 'spec.ports[1].targetPort', breaks: [] },
    ],
    'the Pods of two workloads': [
      [sendingTo(8080), workload(), CANARY, listens(80), listens(80, { pod: 'canary-0' })],
      { other: 'Deployment/canary', pods: 'canary-0 web-0' },
    ],
    'a known server whatever it declares': [
      [sendingTo(8080), declaring([NAMED], { container: withPort('8080') }), listens(80)],
    ],
    'a stand-in that does not mention the port': [
      [sendingTo(8080), declaring([HTTP], { container: withPort('18080') }), GUESSED],
    ],
    'code whose command names its port': [
      [sendingTo(8080), workload({ container: GUNICORN }), GUESSED],
    ],
    'such code in the second container': [
      [
        sendingTo(8080),
        workload({ others: [{ ...HELPER, ...GUNICORN }] }),
        listens(79, LOOPBACK),
        listens(80, { container: 'helper', program: 'stand-in' }),
      ],
      closed(8080, 'helper listens on 80'),
    ],
    'the number behind a name': [
      [sendingTo('http'), declaring([NAMED]), listens(80)],
      { ...IN_CONTAINER, korean: 'http 포트인 8080' },
    ],
    'that number in a later container': [
      [
        sendingTo('http'),
        workload({ others: [{ ...HELPER, ports: [METRICS, NAMED] }] }),
        listens(80),
      ],
      { ...IN_CONTAINER, field: `${SPEC}.containers[1].ports[1].containerPort` },
    ],
    'no fix for the number in a bare Pod': [
      [sendingTo('http'), declaring([NAMED], { kind: 'Pod' }), listens(80, { pod: 'web' })],
      {
        ...IN_CONTAINER,
        object: 'Pod/web',
        other: 'Pod/web',
        pods: 'web',
        field: 'spec.containers[0].ports[0].containerPort',
        fix: undefined,
      },
    ],
    'the name if the open port is declared too': [
      [sendingTo('http'), declaring([NAMED, { containerPort: 80 }]), listens(80)],
      BY_NAME,
    ],
    'the name if no port is open': [
      [sendingTo('http'), declaring([NAMED])],
      { ...closed('8080 (http)', 'web is not listening on any port'), fix: undefined },
    ],
  },
  ignores: {
    'an open port': [sendingTo(80), workload(), listens(79), listens(80)],
    'a port that is open in one workload': [sendingTo(80), workload(), CANARY, listens(80)],
    'a second port beside a sidecar': [sendingTo(80, 8080), withSidecar(80), listens(80)],
    'a second Service for a sidecar': [
      sendingTo(8080),
      service('front', [{}], { selector: { app: 'web' } }),
      withSidecar(80),
      listens(80),
    ],
    'a port in the settings of a sidecar': [
      sendingTo(8080),
      withSidecar(80, withPort('8080')),
      listens(80),
    ],
    'an application beside its database': [sendingTo(8080), withSidecar(6379), listens(6379)],
    'an unknown name': [sendingTo('http'), workload(), listens(80)],
    'a Pod that is not ready': [sendingTo(8080), workload({ pods: [unready()] }), listens(80)],
    'a container without a port for 29 s': [sendingTo(8080), workload({ pods: [startedAgo(29)] })],
    'a program that is not modelled': [sendingTo(8080), workload(), notModelled()],
    'a port in the settings of a container without one': [
      sendingTo(8080),
      workload({ container: { ...withPort('0.0.0.0:8080'), args: ['-v'] } }),
    ],
    'a port in the settings of a stand-in': [
      sendingTo(8080),
      workload({ container: withPort('8080') }),
      GUESSED,
    ],
    'a port that a stand-in declares': [sendingTo(8080), declaring([METRICS, NAMED]), GUESSED],
    'a second port of a generic server': [
      sendingTo(80, 8080),
      workload(),
      listens(80, { program: 'server' }),
      listens(81, { program: 'server' }),
    ],
    'code with more ports than its command names': [
      sendingTo(8080),
      workload({ container: GUNICORN }),
      GUESSED,
      listens(81),
    ],
    'a container without a port beside one that has started': [
      sendingTo(8080),
      workload({ others: [HELPER], pods: [startedAgo(29)] }),
      listens(80, { container: 'helper' }),
    ],
  },
});

const LOCAL = listens(80, LOOPBACK);
const bound = (value: string) => ({
  env: [
    { name: 'MODE', value: 'dev' },
    { name: 'BIND', value },
  ],
});

describeRule('listens-on-loopback', {
  usual: {
    object: 'Deployment/web',
    field: CONTAINER,
    says: 'app listens on 127.0.0.1, so it is reachable only from its own Pod.',
    other: 'Service/web',
    pods: 'web-0',
    breaks: ['Deployment/web', 'loopback Deployment/web 80'],
  },
  reports: {
    'a Pod that is not ready': [[sendingTo(80), workload({ pods: [unready()] }), LOCAL]],
    'a named port': [[sendingTo('http'), declaring([HTTP]), LOCAL]],
    'the variable with the address': [
      [sendingTo(80), workload({ container: bound('127.0.0.1') }), LOCAL],
      { field: `${CONTAINER}.env[1].value` },
    ],
    'the key of a ConfigMap': [
      [
        sendingTo(80),
        workload({ container: { envFrom: [{ configMapRef: { name: 'settings' } }] } }),
        object('ConfigMap', 'settings', { data: { BIND: 'localhost' } }),
        LOCAL,
      ],
      { object: 'ConfigMap/settings', field: 'data.BIND', at: 'Deployment/web' },
    ],
    'its own container, not the setting of another': [
      [
        sendingTo(80),
        workload({ container: bound('localhost'), others: [HELPER] }),
        listens(80, { ...LOOPBACK, container: 'helper' }),
      ],
      {
        field: `${SPEC}.containers[1]`,
        says: 'helper listens on 127.0.0.1, so it is reachable only from its own Pod.',
      },
    ],
  },
  ignores: {
    'a reachable port': [sendingTo(80), workload(), listens(80), listens(81, LOOPBACK)],
    'a workload without Pods': [sendingTo(80), workload({ pods: [] })],
  },
});
