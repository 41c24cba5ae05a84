import { expect, it } from 'vitest';
import { WATCHED } from '../../clients/cli/view/resources.ts';
import { GATEWAY_GROUP } from '../../engine/api/gateway/fields.ts';
import { plainProblem } from '../answers/diagnosis/wording.ts';
import type { Stored } from '../read/ObjectSource.ts';
import { SOURCE_QUESTIONS } from '../sourceQuestions.ts';
import { realProblems } from './realProblems.ts';
import { WatchedSource } from './WatchedSource.ts';

const NOW = '2026-01-01T01:00:00Z';

function object(key: string, fields: object = {}, more: object = {}): Stored {
  const [kind, name, namespace] = key.split(' ');
  const metadata = { name, namespace, uid: key, creationTimestamp: '2026-01-01T00:00:00Z' };
  return { kind, metadata: { ...metadata, ...more }, ...fields } as Stored;
}

/** Returns a source that reads all Namespaces, or one, and all kinds but a forbidden one. */
function sourceOf(objects: readonly Stored[], only = '', forbidden = '') {
  const hides = (kind: string, namespace: string): boolean =>
    kind === forbidden ||
    (only !== '' && namespace !== only && !WATCHED.some((w) => w.kind === kind && w.isGlobal));
  const around = { kinds: WATCHED, gaps: { version: '', hides } };
  const source = new WatchedSource({ ...around, now: () => Date.parse(NOW) * 1000 });
  for (const { kind, resource } of WATCHED) {
    const own = [object('Namespace shop'), ...objects].filter((o) => o.kind === kind);
    source.replace(resource, own);
  }
  return source;
}

const sentences = (objects: readonly Stored[], only?: string) =>
  realProblems(sourceOf(objects, only)).map((f) => plainProblem(f).sentence);

const ready = (status: string, message: string) => ({
  status: { conditions: [{ type: 'Ready', status, message }] },
});

function program(component: string, status: object): Stored {
  return object(
    `Pod ${component}-cp kube-system`,
    { spec: { nodeName: 'cp' }, status: { containerStatuses: [{ name: 'a', ...status }] } },
    { labels: { component }, ownerReferences: [{ kind: 'Node', controller: true }] },
  );
}

it('reports nodes that are not ready and programs that crash, but no node that joins', () => {
  const ended = { terminated: { exitCode: 1, reason: 'Error' } };
  const programs = [
    program('etcd', { state: ended, lastState: ended }),
    program('kube-apiserver', { state: { running: {} }, lastState: ended }),
    program('kube-scheduler', { state: { waiting: { reason: 'CrashLoopBackOff' } } }),
  ];
  const nodes = [
    object('Node a', ready('Unknown', 'Kubelet stopped posting node status.')),
    object('Node b', ready('False', 'container runtime is down')),
    object('Node cp', ready('True', '')),
    object('Node new', ready('False', 'no network'), { creationTimestamp: NOW }),
  ];
  expect(sentences([...programs, ...nodes])).toEqual([
    'etcd on cp is not running. Error',
    'kube-scheduler on cp is not running. CrashLoopBackOff',
    'kubelet on a does not report. Kubelet stopped posting node status.',
    'kubelet on b is not ready. container runtime is down',
  ]);
});

function pending(reasons: string): Stored {
  const message = `0/3 nodes are available: ${reasons}. preemption: 0/3 nodes are available.`;
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }];
  const containers = [{ name: 'a', resources: { requests: { cpu: '2', memory: '2Gi' } } }];
  return object('Pod big shop', { spec: { containers }, status: { conditions } });
}

it.each([
  [
    '1 node(s) had untolerated taint {a.io/b: }, 2 Insufficient cpu',
    'No node that this Pod may use has 2 CPUs free.',
  ],
  [
    '1 Insufficient cpu, 2 Insufficient memory',
    'This Pod cannot be scheduled: 1 Insufficient cpu.',
  ],
])('without the Pods of other Namespaces, %s is "%s"', (reasons, sentence) => {
  expect(sentences([pending(reasons)], 'shop')).toEqual([sentence]);
});

it('names what keeps a Pod from each node, and a lack of room only when it sees all Pods', () => {
  const objects = [
    pending(''),
    object('Node a', { spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } }),
    object('Node b', { status: { allocatable: { cpu: '1500m', memory: '8Gi' } } }),
    object('Node c', { status: { allocatable: { cpu: '4', memory: '1Gi' } } }),
  ];
  const lines = (only = '') =>
    SOURCE_QUESTIONS.obstacles(sourceOf(objects, only), { key: 'Pod/shop/big' }).map((o) =>
      Object.values(o).join(' '),
    );
  expect(lines()).toEqual(['a taint gpu', 'b cpu 0.5', 'c memory 1Gi']);
  expect(lines('shop')).toEqual(['a taint gpu', 'b unknown', 'c unknown']);
});

it('draws neither a host nor a peer in an unread Namespace as missing', () => {
  const env = [{ name: 'DB_HOST', value: 'db.data.svc' }];
  const from = [{ namespaceSelector: { matchLabels: { team: 'edge' } } }];
  const objects = [
    object('Pod web shop', { spec: { containers: [{ name: 'a', image: 'own/web', env }] } }),
    object('NetworkPolicy fence shop', {
      spec: { podSelector: {}, policyTypes: ['Ingress'], ingress: [{ from }] },
    }),
  ];
  const drawn = (only = '') =>
    JSON.stringify(SOURCE_QUESTIONS.application(sourceOf(objects, only), {}).facts);
  for (const mark of ['"missing"', '"unmatched"']) {
    expect(drawn()).toContain(mark);
    expect(drawn('shop')).not.toContain(mark);
  }
});

it('finds a Service that selects nothing without other Namespaces', () => {
  const service = object('Service web shop', { spec: { selector: { app: 'web' } } });
  expect(sentences([service], 'shop')).toEqual([expect.stringContaining('app=web')]);
});

it('believes an IngressClass, and gives a finalizer five minutes', () => {
  const held = (name: string, deletionTimestamp: string) =>
    object(`ConfigMap ${name} shop`, {}, { deletionTimestamp, finalizers: ['example.com/a'] });
  const objects = [
    object('IngressClass nginx', { spec: { controller: 'k8s.io/ingress-nginx' } }),
    object('Ingress web shop', { spec: { ingressClassName: 'nginx' } }),
    held('new', '2026-01-01T00:56:00Z'),
    held('old', '2026-01-01T00:54:00Z'),
  ];
  expect(sentences(objects)).toEqual([
    expect.stringMatching(/^ConfigMap old is stuck terminating/),
  ]);
});

const idsOf = (objects: readonly Stored[], only?: string) =>
  realProblems(sourceOf(objects, only)).map((f) => f.id);

const GATEWAY_REF = { group: GATEWAY_GROUP, kind: 'Gateway', name: 'edge' };

/** Returns a Gateway that another controller has accepted. */
function gateway(from = 'Same'): Stored {
  const listener = { name: 'http', port: 80, protocol: 'HTTP' };
  const listeners = [{ ...listener, allowedRoutes: { namespaces: { from } } }];
  const status = { conditions: [{ type: 'Accepted', status: 'True' }] };
  return object('Gateway edge shop', { spec: { gatewayClassName: 'other', listeners }, status });
}

function route(name: string, rule: object, conditions: readonly object[] = []): Stored {
  const status = { parents: [{ parentRef: GATEWAY_REF, conditions }] };
  return object(`HTTPRoute ${name} shop`, {
    spec: { parentRefs: [GATEWAY_REF], rules: [rule] },
    status,
  });
}

it.each([
  ['True', 'ResolvedRefs', []],
  ['False', 'RefNotPermitted', ['grant-missing']],
  ['False', 'BackendNotFound', ['route-backend-missing']],
])('judges a backend in an unread Namespace by the status: %s, %s', (status, reason, ids) => {
  const backendRefs = [{ group: '', kind: 'Service', name: 'db', namespace: 'data', port: 80 }];
  const condition = { type: 'ResolvedRefs', status, reason, message: 'Not data/db.' };
  const objects = [gateway(), route('web', { backendRefs }, [condition])];
  expect(idsOf(objects, 'shop')).toEqual(ids);
  expect(sentences(objects, 'shop')).toEqual(
    ids.map(() => 'A backend cannot be used: Not data/db.'),
  );
});

it('finds a redirect loop at any controller, unless an unknown route may take the requests', () => {
  const to = (scheme: string) => ({
    filters: [{ type: 'RequestRedirect', requestRedirect: { scheme } }],
  });
  const loop = route('loop', to('http'));
  const matches = [{ path: { type: 'RegularExpression', value: '.*' } }];
  expect(idsOf([gateway(), loop], 'shop')).toEqual(['route-redirect-loop']);
  expect(idsOf([gateway('All'), loop])).toEqual(['route-redirect-loop']);
  expect(idsOf([gateway('All'), loop], 'shop')).toEqual([]);
  expect(idsOf([gateway(), loop, route('all', { ...to('https'), matches })])).toEqual([]);
  // A load balancer before the Gateway may serve https.
  expect(idsOf([gateway(), route('secure', to('https'))])).toEqual([]);
});

/** A Pod that names the Service db, and uses a Secret. */
const CALLER = [
  object('Service db shop', {
    spec: { selector: { app: 'db' }, ports: [{ port: 5432, protocol: 'TCP' }] },
  }),
  object('Pod web shop', {
    spec: {
      containers: [
        {
          name: 'a',
          image: 'own/web',
          env: [{ name: 'DB_HOST', value: 'db' }],
          envFrom: [{ secretRef: { name: 'keys', optional: true } }],
        },
      ],
    },
    status: { phase: 'Running', podIP: '10.244.1.2' },
  }),
];

function database(replicas: number): Stored {
  const template = { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'a' }] } };
  return object('Deployment db shop', { spec: { replicas, template } });
}

it('finds a called workload without replicas, also if the caller has a Secret that may not be read', () => {
  const source = sourceOf([...CALLER, database(0)], 'shop', 'Secret');
  expect(realProblems(source).map((f) => f.id)).toEqual(['service-no-endpoints']);
});

it.each<[object, boolean]>([
  [{ to: [{ podSelector: {} }] }, true],
  [{ ports: [{ protocol: 'TCP', port: 5432 }] }, true],
  [{ ports: [{ protocol: 'UDP', port: 5353 }] }, false],
  [{ to: [{ namespaceSelector: { matchLabels: { team: 'dns' } } }] }, false],
  [{ to: [{ ipBlock: { cidr: '169.254.20.10/32' } }] }, false],
])('without kube-system, the egress rule %j is known to close DNS: %s', (rule, isClosed) => {
  const spec = { podSelector: {}, policyTypes: ['Egress'], egress: [rule] };
  const objects = [...CALLER, database(1), object('NetworkPolicy fence shop', { spec })];
  expect(idsOf(objects, 'shop')).toEqual(isClosed ? ['policy-drops-dns'] : []);
});
