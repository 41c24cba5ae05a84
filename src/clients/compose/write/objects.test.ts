import { expect, it } from 'vitest';
import { maybeMap } from '../../kubectl/print/read.ts';
import { converted, withFields } from '../../../tooling/testing/composeCases.ts';
import { manifestText } from './manifestText.ts';
import { Names } from './Names.ts';

const labels = { app: 'a' };
const selector = { matchLabels: labels };
const strategy = { type: 'Recreate' };
const ONE = 'keeps the container running';
const ONCE = 'runs the container until it succeeds';

it.each<[string, string, object, string | undefined, string, ...string[]]>([
  ['restart: always', 'Deployment', { selector }, undefined, ONE],
  [
    'restart: unless-stopped; scale: 0',
    'Deployment',
    { selector, replicas: 0 },
    undefined,
    'keeps 0 Pods running',
  ],
  [
    'restart: on-failure',
    'Deployment',
    { selector },
    undefined,
    ONE,
    '4 on-failure is changed to Always:',
  ],
  [
    'restart: "no"; expose: [1]',
    'Deployment',
    { selector },
    undefined,
    ONE,
    '4 no is changed to Always:',
  ],
  [
    'restart: "no"; ports: []',
    'Deployment',
    { selector },
    undefined,
    ONE,
    '4 no is changed to Always:',
  ],
  ['volumes: [v:/data/db]', 'Deployment', { selector, strategy }, undefined, ONE],
  [
    'volumes: [v:/data/db]; scale: 2',
    'Deployment',
    { selector, strategy, replicas: 2 },
    undefined,
    'keeps 2 Pods running',
    '5 The replicas share one claim,',
  ],
  [
    'env_file: e; deploy: {mode: global, replicas: 2}',
    'Deployment',
    { selector, replicas: 2 },
    undefined,
    'keeps 2 Pods running',
  ],
  [
    'deploy: {mode: global}',
    'DaemonSet',
    { selector },
    undefined,
    'runs the container on every node',
  ],
  ['restart: "no"', 'Job', {}, 'Never', ONCE],
  ['deploy: {restart_policy: {condition: none}}', 'Job', {}, 'Never', ONCE],
  [
    'restart: on-failure:3; deploy: {mode: replicated-job, replicas: 2}',
    'Job',
    { completions: 2, parallelism: 2 },
    'OnFailure',
    ONCE,
  ],
])('makes a workload of %s', (fields, kind, spec, restartPolicy, purpose, ...notes) => {
  const volumes = fields.includes('v:') ? '\nvolumes: {v: }' : '';
  const { byKey, objects, said } = converted(withFields(...fields.split('; ')) + volumes, {
    e: '',
  });
  expect(byKey[`${kind}/a`]).toEqual({
    apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1',
    kind,
    metadata: { name: 'a' },
    spec: {
      ...spec,
      template: {
        metadata: { labels },
        spec: expect.objectContaining({ enableServiceLinks: false }),
      },
    },
  });
  expect(maybeMap(byKey[`${kind}/a`], 'spec.template.spec')!['restartPolicy']).toBe(restartPolicy);
  expect([objects[0]!.purpose.en, said, 'Service/a' in byKey]).toEqual([
    purpose,
    notes,
    kind !== 'Job',
  ]);
});

const NODE_PORT =
  'changed: Published ports become node ports, which are assigned from the range 30000–32767.';
const INSIDE = 'changed: This port is reachable only inside the cluster.';
const FINDS = 'lets others reach it by the name a';
const OPENS = `${FINDS}, and exposes it on every node`;
const both = [1, 2].map((port) => ({ name: `tcp-${port}`, port }));

it.each<[string, object, string, ...string[]]>([
  ['tty: on', { clusterIP: 'None' }, `${FINDS}, on any port`],
  ['expose: [65535/TCP, 65535]', { ports: [{ port: 65_535 }] }, FINDS],
  ['expose: [1-2]', { ports: both }, FINDS],
  [
    'expose: [1, 1/sctp]',
    { ports: [both[0], { name: 'sctp-1', port: 1, protocol: 'SCTP' }] },
    FINDS,
  ],
  [
    'expose: ["8080:80"]',
    { ports: [{ port: 80 }] },
    FINDS,
    "changed: Only the container's port is used: expose does not publish ports. To publish this one, move it to ports.",
  ],
  [
    'ports: [1-21]',
    { clusterIP: 'None' },
    `${FINDS}, on any port`,
    'left: A range of more than 20 ports is left out: Services do not support port ranges. List the ports that you need individually.',
  ],
  [
    'ports: ["0.0.0.0:8-9:1", 2]',
    { type: 'NodePort', ports: both },
    OPENS,
    `${NODE_PORT} To use a local port instead, run kubectl port-forward svc/a 8:1`,
  ],
  [
    'ports: [{target: 1, published: 8, mode: ingress}]',
    { type: 'NodePort', ports: [{ port: 1 }] },
    OPENS,
    `${NODE_PORT} To use a local port instead, run kubectl port-forward svc/a 8:1`,
  ],
  [
    'ports: ["[::1]:8:1/udp", 1/udp]',
    { type: 'NodePort', ports: [{ port: 1, protocol: 'UDP' }] },
    OPENS,
    INSIDE,
    NODE_PORT,
  ],
  [
    'ports: [{target: 1, host_ip: 127.0.0.1}]',
    { ports: [{ port: 1 }] },
    FINDS,
    `${INSIDE} To reach it from your computer, run kubectl port-forward svc/a :1`,
  ],
])('makes a Service of %s', (field, spec, purpose, ...notes) => {
  const { byKey, objects, told } = converted(withFields(field));
  expect(byKey['Service/a']).toEqual({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'a' },
    spec: { selector: labels, ...spec },
  });
  expect([objects.slice(1).map((object) => object.purpose.en), told]).toEqual([[purpose], notes]);
});

it.each([
  ['', '', [5672, 15_672, 15_692]],
  ['expose: [5672]', '', [5672]],
  ['expose: [5672]', 'links: [a]', [5672, 15_672, 15_692]],
  ['expose: [1]', 'depends_on: [a]', [1]],
  ['entrypoint: x', '', []],
  ['command: --PORT 1', '', []],
  ['command: x', 'command: x a:25 a:24 a:65536 a:26.1', [25]],
  ['restart: "no"', 'command: x http://a:1', [1]],
])('gives a known image with %j and a caller with %j its ports', (own, caller, ports) => {
  const { container } = converted(
    `services:\n  a: {image: "rabbitmq:4-management", ${own}}\n  b: {image: b, ${caller}}`,
  );
  const listed = (container()['ports'] ?? []) as { containerPort: number }[];
  expect(listed.map(({ containerPort }) => containerPort)).toEqual(ports);
});

it.each([
  ['X=my_db:25', 'my-db:25', 'The host name my_db is changed to my-db,'],
  ['X=my_db:16', 'my_db:16', 'my_db is left unchanged.'],
  ['X=u@my_db', 'u@my-db', 'The host name my_db is changed to my-db,'],
  ['X=a=1;Hostname=my_db;', 'a=1;Hostname=my-db;', 'The host name my_db is changed to my-db,'],
  ['SEEDS_1=x, my_db,y', 'x, my-db,y', 'The host name my_db is changed to my-db,'],
  ['HOST=x/my_db', 'x/my_db', 'my_db is left unchanged.'],
  ['HOST=my_db/x', 'my_db/x', 'my_db is left unchanged.'],
  ['HOST_USER=my_db', 'my_db', 'my_db is left unchanged.'],
  ['X=x://my_db@x my_db://x', 'x://my_db@x my_db://x', undefined],
  ['HOST=db.test', 'db.test', 'db.test is left unchanged.'],
  ['HOST=linked', 'my-db', 'The host name linked is changed to my-db,'],
  ['HOST=c.d', 'c-d', 'The host name c.d is changed to c-d,'],
  ['HOST=localhost,a', 'localhost,a', undefined],
])('finds the hosts in %s', (variable, value, note) => {
  const { env, said } =
    converted(`${withFields(`environment: ["${variable}"]`, 'links: ["my_db:linked"]')}
  my_db: {image: x, networks: {n: {aliases: [db.test, localhost, a]}}}
  c.d: {image: x}`);
  expect([Object.values(env()), said.find((text) => text.startsWith('4 '))]).toEqual([
    [value],
    note && `4 ${note}`,
  ]);
});

it('says who calls a service, and what it waits for', () => {
  const { objects, told } = converted(`services:
  a: {image: x, depends_on: {b: {condition: service_healthy}}, command: "x a:80", volumes: [v:/data/db]}
  b: {image: x, depends_on: [a, c], networks: [n], volumes: [v:/data/db]}
  c: {image: x, healthcheck: {test: "x b:80"}}
volumes: {v: }`);
  expect(objects.filter(({ kind }) => kind === 'Service').map(({ purpose }) => purpose.en)).toEqual(
    [
      'lets b reach it by the name a',
      'lets others reach it by the name b',
      'lets b reach it by the name c, on any port',
    ],
  );
  expect(told).toEqual([
    'left: depends_on is left out: Pods start in any order, so a must keep retrying until b is ready.',
    'left: depends_on is left out: Pods start in any order, so b must keep retrying until the others are ready.',
    'left: networks is left out: by default, all Pods can reach each other. To isolate them, use a NetworkPolicy.',
    'changed: Several services use v. Its PersistentVolumeClaim is ReadWriteOnce, so their Pods must run on the same node.',
  ]);
});

it.each([
  ['', ['a', 'empty']],
  ['x, y', ['a', 'y']],
  ['*', ['a', 'y', 'empty']],
])('starts the profiles %j', (COMPOSE_PROFILES, names) => {
  const text = `${withFields()}\n  y: {image: x, profiles: [z, y]}\n  empty: {image: x, profiles: [""]}`;
  const { services } = converted(text, {}, { variables: { COMPOSE_PROFILES } });
  expect(services.map(({ name }) => name)).toEqual(names);
  expect(() => converted('services: {a: {profiles: [x]}}')).toThrow(
    '1: Every service belongs to an inactive profile',
  );
});

it('keeps services and volumes whose names begin with x-', () => {
  const { services, said } = converted(`services:
  x-ray: {image: x, odd: 1, x-own: 1, volumes: [x-v:/data/db]}
  kubernetes: {image: x, odd: 1}
volumes: {x-v: {driver: nfs}, x-w: }`);
  expect(services.map(({ name }) => name)).toEqual(['x-ray', 'kubernetes-2']);
  expect(said).toEqual([
    '2 odd is left out:',
    '3 The name kubernetes becomes kubernetes-2,',
    '3 odd is left out:',
    '4 x-w is left out:',
    '4 driver is left out:',
  ]);
});

it.each([
  ['network_mode', 'hostNetwork'],
  ['labels label_file', 'Ingress'],
  ['logging', 'kubectl logs'],
  ['devices gpus', 'plugin'],
  ['driver driver_opts', 'StorageClass'],
  ['external', 'starts empty'],
  ['include', 'separately'],
  ['placement platform', 'nodeSelector'],
  ['sysctls security_opt group_add', 'securityContext'],
  ['label odd-key', 'left out: Kubarium cannot convert'],
  ['version', 'is not needed: each manifest'],
  ['start_period start_interval', 'is not needed: the health check'],
])('explains the keys %s', (keys, reason) => {
  for (const key of keys.split(' '))
    expect(converted(withFields(`${key}: x`)).told).toEqual([expect.stringContaining(reason)]);
});

it.each([
  ['_My__DB.', 'my-db'],
  ['1a', 'app-1a'],
  ['한글', 'app'],
  ['x'.repeat(49), 'x'.repeat(48)],
])('makes a valid and unique name of %s', (text, name) => {
  const names = new Names();
  expect([text, text, text].map((same) => names.take(same))).toEqual([
    name,
    `${name}-2`,
    `${name}-3`,
  ]);
});

it.each([
  [{ a: { b: [1, 'x/y', 'no', 'a b'], c: [], d: undefined } }, 'a: {b: [1, x/y, "no", "a b"]}'],
  [{ a: ['x'.repeat(67)] }, `a: [${'x'.repeat(67)}]`],
  [{ a: ['x'.repeat(68)] }, `a:\n  - ${'x'.repeat(68)}`],
  [
    { spec: { containers: [{ image: 'x', tty: true }] }, data: {} },
    'spec:\n  containers:\n    - image: x\n      tty: true\ndata: {}',
  ],
  [{ stringData: { a: 'x\n  y\n' } }, 'stringData:\n  a: |\n    x\n      y'],
  [
    { binaryData: { a: 'x\n\n', b: '한😀\u0085\ue000' } },
    'binaryData:\n  a: "x\\n\\n"\n  b: "한😀\\u0085\\ue000"',
  ],
])('writes the object %#', (object, text) => expect(manifestText(object)).toBe(text));
